package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.App;
import io.biplane.junit.sim.Apps;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.SimClock;

import java.sql.Connection;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** An instance is near the nodes of its region. */
@Scenario(set = {"clusters.sim.regions=[us-east, eu-west, ap-south]"})
public class FleetInRegions {
    @BiplaneTest(seeds = 1)
    void near(Apps apps, SimClock clock) throws Exception {
        App<Database> a = apps.start("a", "eu-west", db -> db);
        assertThat(roundTrip(a, clock, db -> db)).isLessThan(Duration.ofMillis(5));
        assertThat(roundTrip(a, clock, db -> db.node("n1"))).isGreaterThan(Duration.ofMillis(40));
    }

    private static Duration roundTrip(
            App<Database> app, SimClock clock, UnaryOperator<Database> address) throws Exception {
        return app.call(db -> {
            try (Connection connection = address.apply(db).dataSource().getConnection()) {
                Duration from = clock.now();
                connection.isValid(0);
                return clock.now().minus(from);
            }
        });
    }
}
