package io.biplane.clustered.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Whatever holders do, each run is ended once, and none is forgotten. */
class LeasesTest {
    private static final int JOBS = 20;
    private static final List<String> HOLDERS = List.of("", "a", "b");

    @Test
    void attempts_outlast_their_process(@TempDir Path folder) throws IOException {
        AttemptLog first = new AttemptLog(folder.resolve("first"));
        Leases before = new Leases(3, Set.of(0, 1), first.read(), first.adding(told -> {}));
        before.take("a", 2);
        Files.writeString(
                first.path(),
                "{\"job\":9,\"holder\":\"x\"}\n{}\n{\"job\":2,\"ho",
                StandardOpenOption.APPEND);

        AttemptLog second = new AttemptLog(folder.resolve("second"));
        second.takeOver(first);
        Leases after = new Leases(3, Set.of(0, 1), second.read(), second.adding(told -> {}));
        after.endBy("a", 0);
        after.take("b", 1);
        after.endBy("c", 2);

        assertThat(after.attempts().values())
                .containsExactly(List.of("a"), List.of("a", "b"), List.of("c"));
        assertThat(new Leases(3, Set.of(), second.read(), one -> {}).attempts())
                .isEqualTo(after.attempts());
    }

    @Test
    void every_run_is_ended_once() {
        for (int seed = 1; seed <= 300; seed++) {
            SimRandom random = new SimRandom(seed, "leases");
            Leases leases = new Leases(JOBS, Set.of());
            TreeMap<Integer, String> held = new TreeMap<>();
            TreeSet<Integer> ended = new TreeSet<>();
            List<Integer> sentLate = new ArrayList<>();
            int opened = 0;
            while (!leases.isComplete()) {
                String holder = HOLDERS.get(random.nextInt(HOLDERS.size()));
                switch (random.nextInt(5)) {
                    case 4 -> {
                        opened += random.nextInt(4);
                        leases.open(opened);
                    }
                    case 0 -> {
                        for (int job : leases.take(holder, 1 + random.nextInt(3))) {
                            assertThat(held.put(job, holder))
                                    .as("leased to one")
                                    .isNull();
                            assertThat(ended).doesNotContain(job);
                            assertThat(job).as("only what is open").isLessThan(opened);
                        }
                    }
                    case 1 -> {
                        leases.giveBack(holder);
                        held.forEach((job, by) -> {
                            if (by.equals(holder)) {
                                sentLate.add(job); // it may have made it all the same
                            }
                        });
                        held.values().removeIf(holder::equals);
                    }
                    case 2 -> {
                        if (!sentLate.isEmpty()) {
                            int job = sentLate.remove(random.nextInt(sentLate.size()));
                            assertThat(leases.end(job)).isEqualTo(ended.add(job));
                            held.remove(job);
                        }
                    }
                    default -> {
                        List<Integer> its = leases.heldBy(holder);
                        if (!its.isEmpty()) {
                            int job = its.get(random.nextInt(its.size()));
                            assertThat(leases.end(job)).isEqualTo(ended.add(job));
                            held.remove(job);
                        }
                    }
                }
            }
            assertThat(ended).as("seed %d", seed).hasSize(JOBS);
        }
    }
}
