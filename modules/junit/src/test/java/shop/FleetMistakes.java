package shop;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.App;
import io.biplane.junit.sim.Apps;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;

import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/** Tests with instances that fail. */
@Nodes(1)
public class FleetMistakes {
    /** The names of the instances whose objects were closed. */
    public static final Set<String> CLOSED = new ConcurrentSkipListSet<>();

    /** Each mistake fails the test, though the test catches it. */
    @BiplaneTest(seeds = 1)
    void hides_its_mistakes(Apps apps, Chaos chaos, Database db) throws SQLException {
        App<Connection> a = apps.start("a", own -> own.dataSource().getConnection());
        Connection old = a.get();
        Connection shared = db.dataSource().getConnection();
        chaos.restart(a);
        Stream.<ThrowingCallable>of(
                        () -> old.isValid(1),
                        () -> a.run(_ -> shared.isValid(1)),
                        () -> apps.get("b"),
                        () -> apps.start("a", _ -> 1),
                        () -> apps.start("b", "mars", _ -> 1),
                        () -> chaos.pause(a, "0s"),
                        chaos::afterCommit)
                .forEach(mistake -> {
                    var _ = Assertions.catchThrowable(mistake);
                });
    }

    @BiplaneTest(seeds = 1)
    void factories_throw(Apps apps, Chaos chaos) {
        apps.<AutoCloseable>start("running", _ -> () -> CLOSED.add("running"));
        chaos.kill(apps.<AutoCloseable>start("dead", _ -> () -> CLOSED.add("dead")));
        Iterator<String> ports = List.of("1", "port").iterator();
        chaos.restart(apps.start("a", _ -> Integer.parseInt(ports.next())));
        apps.start("b", _ -> Integer.parseInt("port"));
    }
}
