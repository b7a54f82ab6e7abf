package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A task of two seconds beside an actor that ticks every 100 ms. */
class LongTaskTest {
    private static final long MS = 1_000_000;

    private final List<Long> wall = new ArrayList<>();
    private final List<Long> monotonic = new ArrayList<>();
    private final List<Long> ticks = new ArrayList<>();
    private final List<Long> done = new ArrayList<>();

    private void run(int cores, int longTasks) {
        try (Simulation simulation = Simulation.builder().seed(5).build()) {
            Host host = simulation.addHost("n1", HostSpec.defaults().cores(cores));
            host.boot(services -> Behaviors.<String>setup(context -> {
                services.charge(1); // outputs are held from the first charge on
                Runnable read = () -> {
                    wall.add(services.wallNanos());
                    monotonic.add(services.monotonicNanos());
                };
                for (int i = 0; i < longTasks; i++) {
                    ActorRef<String> worker = context.spawn(
                            Actors.onText(text -> {
                                services.charge(2_000 * MS);
                                read.run();
                                context.getSelf().tell("done");
                            }),
                            "worker-" + i);
                    context.scheduleOnce(Duration.ofMillis(50), worker, "work");
                }
                return Behaviors.withTimers(timers -> {
                    timers.startTimerWithFixedDelay("tick", Duration.ofMillis(100));
                    return Actors.onText(text -> {
                        read.run();
                        (text.equals("tick") ? ticks : done).add(services.monotonicNanos() / MS);
                    });
                });
            }));
            simulation.runFor(5_000 * MS);
        }
    }

    @Test
    void when_oneTaskIsLong_then_noClockOfItsMachineRunsBackwards() {
        run(4, 1);

        assertThat(wall).hasSizeGreaterThan(40).isSorted();
        assertThat(monotonic).isSorted();
        assertThat(done).containsExactly(2_050L);
    }

    @Test
    void when_longTasksHaveAllCores_then_timersGoOnAndNoWorkIsLost() {
        run(1, 2);

        assertThat(ticks).hasSizeGreaterThan(35);
        for (int i = 1; i < ticks.size(); i++) {
            assertThat(ticks.get(i) - ticks.get(i - 1)).isLessThan(150);
        }
        assertThat(done).hasSize(2).last().isEqualTo(4_050L);
    }
}
