package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.integration.fixture.Contenders;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Supplier;

/** The leaseholder, n3, is lost while three clients of the other nodes have writes there. */
class LostLeaseholderTest {
    /** Sources: "common-errors", result is ambiguous; cockroachdb/cockroach#10154. */
    @Test
    void a_commit_is_ambiguous_only_if_it_was_applied_and_a_lock_stays() {
        try (Contenders cluster = new Contenders()) {
            cluster.reset();
            Contenders.Session applied = cluster.connect("root"); // on n2
            cluster.connect("root");
            Contenders.Session holder = cluster.connect("root"); // on n1
            Contenders.Session lost = cluster.connect("root"); // on n2
            cluster.test
                    .cluster
                    .ranges()
                    .forEach(
                            range -> cluster.test.cluster.transferLease(range.id(), new NodeId(3)));
            cluster.test.runFor(5);
            applied.run("UPSERT INTO t VALUES (1, 10)");
            holder.run("BEGIN", "UPDATE t SET v = v + 1 WHERE k = 2");
            cluster.test.runFor(0.5);

            cluster.test.sim.network().oneWay("n3", "n2");
            Supplier<String> first = applied.start("UPSERT INTO t VALUES (1, 11)");
            cluster.test.cluster.node("n3").kill();
            Supplier<String> second = lost.start("UPSERT INTO t VALUES (3, 30)");
            cluster.test.sim.network().heal();

            assertThat(cluster.await(first)).startsWith("40003 result is ambiguous");
            assertThat(cluster.await(second)).isEqualTo("INSERT 0 1");
            Supplier<String> waiter = lost.start("UPDATE t SET v = v + 1 WHERE k = 2");
            cluster.test.runFor(5);
            assertThat(waiter.get()).isEqualTo(Contenders.WAITING);
            holder.run("COMMIT");
            cluster.await(waiter);
            assertThat(applied.run("SELECT v FROM t ORDER BY k"))
                    .isEqualTo(List.of("[11]", "[22]", "[30]").toString());

            // The ambiguous commit is over, so no schema change waits for its lease of 40 s.
            cluster.test.cluster.node("n3").boot();
            Supplier<String> change = lost.start("ALTER TABLE t RENAME COLUMN v TO w");
            cluster.test.runFor(10);
            assertThat(change.get()).isEqualTo("ALTER TABLE");
        }
    }
}
