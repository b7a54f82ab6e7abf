package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kv.api.LeaseKind;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.failover.FailoverRun;
import io.biplane.search.failover.FailoverTable;
import io.biplane.search.failover.Failure;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code biplane failover}. */
final class FailoverTest {
    @TempDir
    private Path folder;

    /**
     * Seen to fail with records of node liveness that hold for 4 s, not 6 s: epoch leases are taken
     * too early then. With seed 7 the node's liveness outlasts the published time of an election,
     * and idle ranges wait for it.
     */
    @Test
    void a_dead_nodes_ranges_are_taken_as_published() throws Exception {
        Path csv = folder.resolve("failover.csv");
        Path page = folder.resolve("failover.html");
        Session session = new Session();
        assertThat(session.run(
                        "failover",
                        "--failures",
                        "2",
                        "--only",
                        "kill",
                        "--seed",
                        "6",
                        "--csv",
                        "" + csv,
                        "--out",
                        "" + page))
                .isZero();
        for (String phase : List.of("lease ended", "lease taken", "first served")) {
            assertThat(session.out()
                            .lines()
                            .filter(line -> line.matches("kill +\\w+ lease +" + phase + " .*")))
                    .as(phase)
                    .hasSize(3)
                    .allMatch(line -> line.endsWith("100%"));
        }
        assertThat(session.out()).contains("kill: Under an epoch lease an idle range is quiesced");
        assertThat(Files.readAllLines(csv))
                .hasSizeGreaterThan(40)
                .anyMatch(
                        line -> line.matches("kill,epoch lease,7,r\\d+,lease taken,\\d\\.\\d{6}"));
        assertThat(Files.readString(page))
                .contains("<h3>kill, leader lease</h3>", "lease taken, published: 2 s to 6.7 s")
                .doesNotContain("href=\"http", "src=");
    }

    /**
     * A killed node resets its connections; a silent one holds the requests that were sent to it
     * until its connections are given up, however soon its leases are taken.
     */
    @Test
    void the_phases_follow_one_another_and_silence_delays_the_first_answer() throws Exception {
        List<String> killed = rows("kill", 1);
        List<String> silent = rows("power_off", 1);
        String lease = "leader lease";
        for (List<String> lines : List.of(killed, silent)) {
            List<Double> phases = Stream.of("lease ended", "elected", "lease taken", "first served")
                    .map(phase -> times(lines, lease, phase).get(0))
                    .toList();
            assertThat(phases).isSorted();
            // A request that waits for the lease is served at the instant at which it is taken.
            assertThat(phases.subList(0, 3)).doesNotHaveDuplicates();
            assertThat(times(lines, lease, "noticed"))
                    .hasSameSizeAs(times(lines, lease, "first served"));
        }
        assertThat(times(killed, lease, "first served").get(0)).isLessThan(5);
        assertThat(times(silent, lease, "lease taken").get(0)).isLessThan(5);
        assertThat(times(silent, lease, "first served")).allMatch(seconds -> seconds > 6);
    }

    @Test
    void ranges_that_nobody_takes_are_told() {
        Session session = new Session();
        assertThat(session.run("failover", "--failures", "1", "--only", "stuck_actor"))
                .isZero();
        assertThat(session.out())
                .containsPattern("stuck actor +epoch lease +lease taken +0 ")
                .contains("by design nobody takes them");
    }

    /** Exit code 0 says that every time outside its published range has a reason. */
    @Test
    @Tag("slow")
    void ranges_that_wait_for_a_stalled_node_to_exit_are_explained() {
        Session session = new Session();
        assertThat(session.run("failover", "--failures", "1", "--only", "disk_stall"))
                .as(session.out())
                .isZero();
        assertThat(session.out())
                .containsPattern("disk stall +expiration lease +lease taken .* to 2\\d\\.\\d+\\)")
                .contains("disk stall: A node whose disk hangs is heard");
    }

    /** The survivors hear nobody for longer than the published 6.3 s, so first elections fail. */
    @Test
    void a_second_election_is_told() throws Exception {
        String apart = ", { at: 2s, partition: { between: [n2, n3, n4, n5] }, for: 6400ms }]\n";
        String text = Failure.KILL.scenario(LeaseKind.LEADER).replaceFirst("]\n$", apart);
        ScenarioFile file = ScenarioFile.parse("failover", text, Overrides.NONE);
        RunHeader header = new RunHeader(file.scenarios(1), file.file(), "", List.of());
        FailoverRun run = new FailoverRun(1, LeaseKind.LEADER);
        FailoverTable table = new FailoverTable();

        ScenarioEngine.installed()
                .orElseThrow()
                .run(RunRequest.measuring(header, run::isOver), run);
        table.add(Failure.KILL, LeaseKind.LEADER, run.takeovers());

        assertThat(table.rows().text()).contains("kill: Some ranges needed a second election");
    }

    /** With this seed a range is prone to need a second election. */
    @Test
    @Tag("slow")
    void a_zone_is_lost_with_one_election() {
        Session session = new Session();
        assertThat(session.run(
                        "failover", "--failures", "1", "--only", "zone_loss", "--seed", "119"))
                .isZero();
        assertThat(session.out())
                .contains("lease taken elsewhere")
                .doesNotContain("second election");
    }

    /**
     * With caches that were cold its first request waited for the range of descriptors: 1.3 s to
     * 3.1 s with these seeds.
     */
    @Test
    @Tag("slow")
    void a_range_is_served_soon_after_its_lease_is_taken() throws Exception {
        List<String> lines = rows("kill", 4);
        for (String lease : List.of("leader lease", "expiration lease", "epoch lease")) {
            Map<String, Double> taken = new TreeMap<>();
            List<Double> waits = new ArrayList<>();
            for (String line : lines) {
                String[] row = line.split(",");
                if (row[1].equals(lease) && row[4].equals("lease taken")) {
                    taken.put(row[2] + row[3], Double.valueOf(row[5]));
                } else if (row[1].equals(lease) && row[4].equals("first served")) {
                    waits.add(Double.parseDouble(row[5]) - taken.get(row[2] + row[3]));
                }
            }
            assertThat(waits).as(lease).hasSizeGreaterThanOrEqualTo(6).allMatch(wait -> wait < 1.2);
        }
    }

    /** With this seed the node has the empty range before the first virtual cluster's. */
    @Test
    void a_range_that_nobody_asks_need_not_be_served() {
        Session session = new Session();
        assertThat(session.run("failover", "--failures", "1", "--only", "kill", "--seed", "49"))
                .as(session.out())
                .isZero();
    }

    /**
     * Seen to fail with a draining server that goes on taking flows: nothing is run again, and
     * virtual clusters make no difference.
     */
    @Test
    @Tag("slow")
    void a_drain_is_felt_with_virtual_clusters_and_little_without() throws Exception {
        List<String> lines = rows("drain", 3);
        assertThat(seconds(lines, "virtualized", "lease taken elsewhere")).isBetween(2.0, 2.6);
        assertThat(seconds(lines, "not virtualized", "lease taken elsewhere")).isBetween(1.0, 1.6);
        assertThat(seconds(lines, "virtualized", "longest answer"))
                .isGreaterThan(1.5 * seconds(lines, "not virtualized", "longest answer"));
    }

    /**
     * Seen to fail with sessions that a drain ends at its limit only, and not as soon as they are
     * at rest: a restart takes ten seconds longer.
     */
    @Test
    @Tag("slow")
    void every_node_of_a_rolling_restart_counts() throws Exception {
        List<String> lines = rows("rolling_restart", 5);
        for (String condition : List.of("virtualized", "not virtualized")) {
            assertThat(times(lines, condition, "longest answer")).hasSize(5);
            assertThat(seconds(lines, condition, "served elsewhere")).isLessThan(0.5);
        }
    }

    /**
     * Seen to fail with records of node liveness that hold for 4 s, not 6 s: leases are taken after
     * 1.5 s.
     */
    @Test
    void a_lost_zone_is_felt_as_published() throws Exception {
        List<String> lines = rows("zone_loss", 1);
        for (String condition : List.of("virtualized", "not virtualized")) {
            assertThat(times(lines, condition, "lease taken elsewhere"))
                    .hasSizeGreaterThan(3)
                    .allMatch(seconds -> seconds > 2.9 && seconds < 7.2);
            assertThat(seconds(lines, condition, "longest answer")).isBetween(1.0, 9.0);
        }
    }

    /** What the file has of so many nodes that go. */
    private List<String> rows(String kind, int failures) throws Exception {
        Path csv = folder.resolve(kind + ".csv");
        Session session = new Session();
        assertThat(session.run(
                        "failover", "--failures", "" + failures, "--only", kind, "--csv", "" + csv))
                .as(session.out() + session.err())
                .isZero();
        return Files.readAllLines(csv);
    }

    private static List<Double> times(List<String> lines, String condition, String phase) {
        return lines.stream()
                .map(line -> line.split(","))
                .filter(line -> line[1].equals(condition) && line[4].equals(phase))
                .map(line -> Double.valueOf(line[5]))
                .sorted()
                .toList();
    }

    /** The median. */
    private static double seconds(List<String> lines, String condition, String phase) {
        List<Double> times = times(lines, condition, phase);
        assertThat(times).as(condition + ", " + phase).isNotEmpty();
        return times.get(times.size() / 2);
    }

    @Test
    void the_help_says_what_there_is() throws Exception {
        Session session = new Session();
        assertThat(session.run("failover", "--help")).isZero();
        Golden.check(Path.of("src/test/resources/help/failover.txt"), session.out());
    }

    @Test
    void what_cannot_be_done_is_wrong_usage() {
        for (String[] row : new String[][] {
            {"--failures", "0", "--failures 0 is not between 1 and 10000"},
            {"--only", "fire", "--only fire is no kind; there are kill, power_off"},
            {"--seed", "-3", "--seed has to be 0 or more"},
            {"--seed", "" + Long.MAX_VALUE, "leaves no seeds for the later trials"},
            {"--out", "" + folder, "name another file with --out"},
            {"--csv", "" + folder.resolve("no/such.csv"), "name another file with --csv"},
        }) {
            Session session = new Session();
            assertThat(session.run("failover", row[0], row[1])).as(row[2]).isEqualTo(2);
            assertThat(session.err()).contains(row[2]);
        }
    }
}
