package tickets;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Clients;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.SimClock;

/** Tickets are on sale, and a node dies. */
class TicketSalesTest {
    @BiplaneTest(seeds = 4)
    @Clients(value = TicketSales.class, checkers = SoldOnce.class, rate = "")
    void in_a_transaction(SimClock clock, Chaos chaos, SimRandom random) {
        sell(clock, chaos, random);
    }

    @BiplaneTest(seeds = 1)
    @ExpectedToFail(value = "between looking and buying, others buy", saying = "SoldOnce")
    @Clients(value = HastySales.class, checkers = SoldOnce.class, rate = "")
    void one_by_one(SimClock clock, Chaos chaos, SimRandom random) {
        sell(clock, chaos, random);
    }

    /** The same sale as a scenario file, which the command runs too. */
    @BiplaneTest(seeds = 2)
    @Scenario("tickets.yaml")
    void as_a_file(SimClock clock) {
        clock.run("10s");
    }

    private static void sell(SimClock clock, Chaos chaos, SimRandom random) {
        clock.run(random.nextInt(1000) + "ms");
        chaos.kill("any_node");
        clock.run("10s");
    }
}
