package io.biplane.kvserver.invariant;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.id.NodeId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kvserver.liveness.Promises;
import io.biplane.kvserver.liveness.StoreLiveness;
import io.biplane.kvserver.liveness.SupportView;
import io.biplane.kvserver.liveness.SupportView.Support;

import org.junit.jupiter.api.Test;

/** What a store may do about a promise of support, and what breaks it. Times are seconds. */
class SupportIsKeptTest {
    private static final long SECOND = 1_000_000_000L;
    private static final NodeId STORE = new NodeId(1);
    private static final NodeId PEER = new NodeId(2);

    private final SupportIsKept watch = new SupportIsKept();

    private long wallSeconds;
    private HybridClock clock = clockOfNewProcess();

    private HybridClock clockOfNewProcess() {
        return new HybridClock(() -> wallSeconds * SECOND, SECOND);
    }

    private static Timestamp at(long seconds) {
        return Timestamp.of(seconds * SECOND);
    }

    private void shows(long epoch, long until, long now) {
        Timestamp end = until == 0 ? Timestamp.ZERO : at(until);
        Promises given = Promises.NONE.with(PEER, new Support(epoch, end));
        wallSeconds = now;
        watch.shows(STORE, new SupportView(given, Promises.NONE), clock);
    }

    private void arrives(long epoch, long until) {
        watch.arrives(new StoreLiveness.Promise(STORE, new Support(epoch, at(until)), at(1)), PEER);
    }

    @Test
    void a_promise_is_prolonged_and_withdrawn_after_its_end() {
        shows(1, 5, 2);
        arrives(1, 5);

        assertThatCode(() -> {
                    shows(1, 8, 5);
                    arrives(1, 8);
                    shows(2, 0, 8);
                })
                .doesNotThrowAnyException();
    }

    @Test
    void what_is_not_durable_may_not_arrive() {
        shows(1, 5, 2);

        assertThatThrownBy(() -> arrives(1, 6))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("before that is durable");
    }

    @Test
    void the_next_process_knows_it() {
        shows(1, 5, 2);
        arrives(1, 5);

        assertThatThrownBy(() -> watch.shows(
                        STORE,
                        new SupportView(
                                Promises.NONE.with(new NodeId(3), new Support(1, at(9))),
                                Promises.NONE),
                        clockOfNewProcess()))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("has promised n2");
    }

    @Test
    void it_is_not_withdrawn_before_its_end() {
        shows(1, 5, 2);
        arrives(1, 5);

        assertThatThrownBy(() -> shows(2, 0, 4))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("withdraws");
    }

    @Test
    void the_last_process_may_have_withdrawn_it_by_a_clock_that_was_ahead() {
        shows(1, 5, 2);
        arrives(1, 5);
        wallSeconds = 12;
        clock.peek();
        clock = clockOfNewProcess();
        assertThatCode(() -> shows(2, 0, 4)).doesNotThrowAnyException();
    }

    @Test
    void a_new_process_is_no_reason_to_withdraw_it() {
        shows(1, 5, 2);
        arrives(1, 5);
        clock = clockOfNewProcess();
        assertThatThrownBy(() -> shows(2, 0, 4)).hasMessageContaining("withdraws");
    }
}
