package io.biplane.kv.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.keys.Keyspace;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

/**
 * A replica that has a connection and does not answer. By default a stall of 3 s is looked into
 * every 3 s, and a probe has 3 s.
 */
class ReplicaBreakersTest {
    private static final String MODE = "kv.dist_sender.circuit_breakers.mode";
    private static final RangeDescriptor TABLE = range(2, Keyspace.TABLES_START, Key.MAX);
    private static final RangeDescriptor LIVENESS =
            range(3, Keyspace.LIVENESS.start(), Keyspace.LIVENESS.end());

    private static RangeDescriptor range(long id, Key from, Key to) {
        return new RangeDescriptor(
                new RangeId(id), new Span(from, to), 1, List.of(replica(1), replica(2)), 3);
    }

    private static ReplicaDescriptor replica(int node) {
        return new ReplicaDescriptor(new NodeId(node), node, ReplicaDescriptor.Type.VOTER);
    }

    private static KvRequest read(RangeDescriptor range) {
        return new KvRequest.Get(range.span().start().next());
    }

    private static KvRequest write(RangeDescriptor range) {
        return new KvRequest.Put(range.span().start().next(), new byte[1]);
    }

    /** Seconds until a request that n2 does not answer is given to n1; -1 within a minute. */
    private static int movesAfter(RouterHarness router, KvRequest request, RangeDescriptor range) {
        router.learnWithLeaseholder(range, 2);
        router.send(1, request);
        assertThat(router.onlyRoute().target()).isEqualTo(new NodeId(2));
        for (int second = 1; second < 60; second++) {
            router.passSeconds(1);
            boolean hasMoved = router.routes().stream()
                    .anyMatch(route -> route.target().equals(new NodeId(1)));
            if (hasMoved) {
                return second;
            }
        }
        return -1;
    }

    @ParameterizedTest
    @CsvSource({
        "no ranges,           -1, -1",
        "liveness range only, -1,  6",
        "all ranges,           6,  6",
    })
    void a_read_goes_elsewhere_where_the_range_has_breakers(String mode, int table, int liveness) {
        RouterHarness one = new RouterHarness().with(MODE, mode);
        assertThat(movesAfter(one, read(TABLE), TABLE)).isEqualTo(table);
        RouterHarness other = new RouterHarness().with(MODE, mode);
        assertThat(movesAfter(other, read(LIVENESS), LIVENESS)).isEqualTo(liveness);
    }

    @ParameterizedTest
    @CsvSource({
        "probe.threshold,                  10s,    15, 25",
        "probe.interval,                   10s,    13, 23",
        "probe.timeout,                    9s,     12, 22",
        "cancellation.enabled,             false,  -1, -1",
        "cancellation.write_grace_period,  0s,      6,  6",
    })
    void how_soon_is_a_matter_of_settings(String setting, String value, int read, int write) {
        String name = "kv.dist_sender.circuit_breaker." + setting;
        RouterHarness one = new RouterHarness().with(MODE, "all ranges").with(name, value);
        assertThat(movesAfter(one, read(TABLE), TABLE)).isEqualTo(read);
        RouterHarness other = new RouterHarness().with(MODE, "all ranges").with(name, value);
        assertThat(movesAfter(other, write(TABLE), TABLE)).isEqualTo(write);
    }

    @Test
    void a_tripped_replica_is_left_out_until_it_answers_a_probe() {
        RouterHarness router = new RouterHarness().with(MODE, "all ranges");
        assertThat(movesAfter(router, read(TABLE), TABLE)).isEqualTo(6);
        assertThat(router.changes()).contains("breaker.tripped n2");
        router.learnWithLeaseholder(TABLE, 2);
        router.send(2, read(TABLE));
        assertThat(router.onlyRoute().target()).isEqualTo(new NodeId(1));
        router.passSeconds(3);
        RouterOutput.Route probe = router.routes().stream()
                .filter(route -> route.target().equals(new NodeId(2)))
                .findFirst()
                .orElseThrow();
        router.answer(probe, RouterHarness.okValue(Optional.empty()));
        router.send(3, read(TABLE));
        assertThat(router.onlyRoute().target()).isEqualTo(new NodeId(2));
    }

    @ParameterizedTest
    @CsvSource({"no ranges", "liveness range only"})
    void a_tripped_replica_is_used_again_once_its_range_has_no_breakers(String mode) {
        RouterHarness router = new RouterHarness().with(MODE, "all ranges");
        assertThat(movesAfter(router, read(TABLE), TABLE)).isEqualTo(6);
        router.with(MODE, mode).learnWithLeaseholder(TABLE, 2);
        router.send(2, read(TABLE));
        assertThat(router.onlyRoute().target()).isEqualTo(new NodeId(2));
    }

    @Test
    void breakers_that_are_switched_off_neither_probe_nor_trip() {
        RouterHarness router = new RouterHarness().with(MODE, "all ranges");
        router.learnWithLeaseholder(TABLE, 2);
        router.send(1, read(TABLE));
        router.onlyRoute();
        router.with(MODE, "no ranges");
        for (int second = 1; second < 20; second++) {
            router.passSeconds(1);
        }
        assertThat(router.routes()).isEmpty();
    }

    /**
     * With seed 150 of faults/standard the lease of liveness went to a replica that had been left
     * out 40 s before. Two nodes waited an interval for its probe, and their records ran out.
     */
    @Test
    void a_tripped_replica_that_was_left_alone_is_probed_as_soon_as_it_is_wanted() {
        RouterHarness router = new RouterHarness().with(MODE, "all ranges");
        router.learnWithLeaseholder(TABLE, 2);
        router.send(1, read(TABLE));
        for (int second = 1; second < 40; second++) {
            router.passSeconds(1);
            router.routes().stream()
                    .filter(route -> route.target().equals(new NodeId(1)))
                    .forEach(
                            route -> router.answer(route, RouterHarness.okValue(Optional.empty())));
        }
        assertThat(router.changes()).contains("breaker.tripped n2");

        router.learnWithLeaseholder(TABLE, 2);
        router.send(2, read(TABLE));
        assertThat(router.onlyRoute().target()).isEqualTo(new NodeId(1));
        router.passSeconds(0);

        assertThat(router.onlyRoute().target()).as("the probe").isEqualTo(new NodeId(2));
    }

    /** Who answers others is not stalled, as in the modelled system. */
    @Test
    void a_replica_that_answers_others_is_waited_for() {
        RouterHarness router = new RouterHarness().with(MODE, "all ranges");
        router.learnWithLeaseholder(TABLE, 2);
        router.send(1, read(TABLE));
        router.onlyRoute();
        for (int second = 2; second < 30; second++) {
            router.send(second, read(TABLE));
            router.answer(router.onlyRoute(), RouterHarness.okValue(Optional.empty()));
            router.passSeconds(1);
        }
        assertThat(router.isFinished(1)).isFalse();
        assertThat(router.routes()).isEmpty();
    }
}
