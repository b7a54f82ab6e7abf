package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

class DeterminismTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void when_aRunIsRepeatedInTheSameJvm_then_digestAndEventCountAreEqual() {
        assertThat(busyRun(7, false)).isEqualTo(busyRun(7, false));
        assertThat(busyRun(7, true)).isEqualTo(busyRun(7, true));
        assertThat(busyRun(8, false)).isNotEqualTo(busyRun(7, false));
    }

    /**
     * A second JVM has other identity hashes, other salts of unordered sets and other class loading
     * order.
     */
    @Test
    void when_aRunIsRepeatedInAnotherJvm_then_digestAndEventCountAreEqual()
            throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process other = new ProcessBuilder(
                        java,
                        "-XX:+UseParallelGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DeterminismTest.class.getName(),
                        "7")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(other.waitFor()).isZero();
        assertThat(output.strip()).isEqualTo(busyRun(7, false) + "\n" + busyRun(7, true));
    }

    /** Entry of the forked JVM. */
    public static void main(String[] args) {
        // Something else first, so that JVM-wide counters and caches stand differently than in the
        // test's JVM.
        busyRun(99, false);
        long seed = Long.parseLong(args[0]);
        System.out.println(busyRun(seed, false) + "\n" + busyRun(seed, true));
    }

    @Test
    void when_interleavingsAreExplored_then_seedsOrderReadyActorsDifferently() {
        TreeSet<String> orders = new TreeSet<>();
        TreeMap<Long, String> bySeed = new TreeMap<>();
        for (long seed = 1; seed <= 20; seed++) {
            String order = firstSpeakers(seed, true);
            orders.add(order);
            bySeed.put(seed, order);
        }
        // 5 actors ready at once have 120 orders; 20 draws practically never give fewer than 10
        // different ones.
        assertThat(orders).hasSizeGreaterThan(10);
        bySeed.forEach((seed, order) ->
                assertThat(firstSpeakers(seed, true)).as("seed " + seed).isEqualTo(order));
        assertThat(firstSpeakers(1, false)).isEqualTo("01234").isEqualTo(firstSpeakers(2, false));
    }

    /**
     * Akka keeps watchers and subscribers in hash tables from the fifth on. Twelve have half a
     * billion orders. Seen to fail with Akka's own provider.
     */
    @Test
    void when_manyActorsAreToldAtOnce_then_theirOrderIsTheSameOnEveryThread() {
        List<String> told = toldOfAnEnd();
        assertThat(told).hasSize(24).doesNotHaveDuplicates();
        assertThat(CompletableFuture.supplyAsync(DeterminismTest::toldOfAnEnd).join())
                .isEqualTo(told);
    }

    private static List<String> toldOfAnEnd() {
        List<String> told = new ArrayList<>();
        try (Simulation simulation = Simulation.builder().seed(1).build()) {
            Host host = simulation.addHost("n1", HostSpec.defaults());
            host.boot(services -> Behaviors.<String>setup(context -> {
                ActorRef<String> watched = context.spawn(Behaviors.empty(), "watched");
                for (int i = 0; i < 12; i++) {
                    context.spawn(watcher(watched, told), "watcher-" + i);
                }
                return Actors.onText(text -> {
                    context.getSystem().eventStream().tell(new EventStream.Publish<>(text));
                    context.stop(watched);
                });
            }));
            simulation.at(SECOND, () -> Actors.tell(host, "news"));
            simulation.runUntil(2 * SECOND);
        }
        return told;
    }

    private static Behavior<String> watcher(ActorRef<String> watched, List<String> told) {
        return Behaviors.setup(context -> {
            context.watchWith(watched, "end");
            context.getSystem()
                    .eventStream()
                    .tell(new EventStream.Subscribe<>(String.class, context.getSelf()));
            return Actors.onText(text -> told.add(context.getSelf().path().name() + " " + text));
        });
    }

    /** Else an answer to an actor of the last process would reach its namesake in this one. */
    @Test
    void when_aHostBootsAgain_then_itsActorsAreOthers() {
        List<ActorRef<String>> namesakes = new ArrayList<>();
        try (Simulation simulation = Simulation.builder().seed(1).build()) {
            Host host = simulation.addHost("n1", HostSpec.defaults());
            for (int life = 0; life < 3; life++) {
                host.boot(services -> Behaviors.<String>setup(context -> {
                    namesakes.add(context.spawn(Behaviors.empty(), "child"));
                    return Behaviors.empty();
                }));
                host.kill();
            }
        }
        assertThat(namesakes).hasSize(3).doesNotHaveDuplicates();
    }

    private static String firstSpeakers(long seed, boolean explore) {
        StringBuilder spoken = new StringBuilder();
        try (Simulation simulation =
                Simulation.builder().seed(seed).exploreInterleavings(explore).build()) {
            List<Host> hosts = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                Host host = simulation.addHost("n" + i, HostSpec.defaults());
                int number = i;
                host.boot(services -> Actors.onText(text -> spoken.append(number)));
                hosts.add(host);
            }
            simulation.at(SECOND, () -> hosts.forEach(host -> Actors.tell(host, "go")));
            simulation.runUntil(2 * SECOND);
        }
        return spoken.toString();
    }

    /** Five hosts that ping one another through faults, restarts, charges and syncs. */
    private static String busyRun(long seed, boolean explore) {
        try (Simulation simulation =
                Simulation.builder().seed(seed).exploreInterleavings(explore).build()) {
            for (int i = 0; i < 5; i++) {
                Host host = simulation.addHost("n" + i, HostSpec.defaults().cores(1 + i % 2));
                String peer = "n" + (i + 1) % 5;
                host.boot(services -> Actors.chatter(services, peer));
            }
            simulation.network().lose(List.of("n1"), List.of("n2"), 0.3);
            simulation.at(SECOND, () -> simulation.network().isolate("n3").until(2 * SECOND));
            simulation.at(SECOND, () -> simulation.host("n4").powerOff());
            simulation.at(
                    2 * SECOND,
                    () -> simulation.host("n4").boot(services -> Actors.chatter(services, "n0")));
            simulation.at(SECOND, () -> simulation.host("n2").pause());
            simulation.at(3 * SECOND, () -> simulation.host("n2").resume());
            simulation.runUntil(4 * SECOND);
            return simulation.trace().digest() + " " + simulation.eventCount() + " "
                    + simulation.trace().deliveryCount();
        }
    }
}
