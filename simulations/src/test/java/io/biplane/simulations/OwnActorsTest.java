package io.biplane.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Actors that know nothing of Biplane, on simulated machines: a till that is told of sales. */
class OwnActorsTest {
    /** A sale, told again until it is confirmed. */
    record Sale(int number, ActorRef<Integer> confirm) {}

    private final List<Integer> booked = new ArrayList<>();

    private Behavior<Sale> till() {
        return Behaviors.receiveMessage(sale -> {
            if (!booked.contains(sale.number())) {
                booked.add(sale.number());
            }
            sale.confirm().tell(sale.number());
            return Behaviors.same();
        });
    }

    private static Behavior<Integer> shop(ActorRef<Sale> till, int sales) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(0, Duration.ofMillis(500));
            List<Integer> open = new ArrayList<>();
            for (int number = 1; number <= sales; number++) {
                open.add(number);
            }
            return Behaviors.receiveMessage(confirmed -> {
                open.remove(confirmed);
                open.forEach(number -> till.tell(new Sale(number, context.getSelf())));
                return open.isEmpty() ? Behaviors.stopped() : Behaviors.same();
            });
        }));
    }

    @BiplaneTest(seeds = 2)
    void each_sale_is_booked_once(Simulation simulation, SimClock clock) {
        ActorRef<Sale> till = simulation.addHost("till", HostSpec.defaults()).boot(host -> till());
        simulation.addHost("shop", HostSpec.defaults()).boot(host -> shop(till, 10));
        simulation.after(400_000_000L, () -> simulation.network().isolate("till"));
        clock.run("3s");
        assertThat(booked).isEmpty();
        simulation.network().heal();
        clock.await(() -> booked.size() == 10).within("30s");
        assertThat(booked).doesNotHaveDuplicates();
    }
}
