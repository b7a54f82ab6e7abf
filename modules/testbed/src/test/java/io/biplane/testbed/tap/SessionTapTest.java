package io.biplane.testbed.tap;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.strike.Strike;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A load's tap, with a server that answers as the test says. */
class SessionTapTest {
    private static final String UPDATE = "UPDATE t SET v = 1";

    private final Taps taps = new Taps(() -> 0);
    private final SessionTap tap = new SessionTap(taps, "kv-1", "n1");
    private final List<ConnectionLog> struck = new ArrayList<>();

    private ConnectionFault arm(Strike strike) {
        ConnectionFault fault = strike.fault(Optional.empty(), struck::add);
        taps.arm(fault);
        return fault;
    }

    /** Returns the client's tag, SQLSTATE or "reset". An empty tag is a conflict. */
    private static String run(SessionTap on, String sql, String tag) {
        StatementResult result = tag.isEmpty()
                ? StatementResult.failed(SqlError.restart("conflict"), new WorkCounters())
                : new StatementResult(
                        List.of(), List.of(), tag, Optional.empty(), new WorkCounters());
        return on.fromClient(sql)
                .flatMap(_ -> on.fromServer(result))
                .map(seen -> seen.error().map(SqlError::code).orElse(seen.commandTag()))
                .orElse("reset");
    }

    @Test
    void a_transaction_that_began_before_the_fault_is_struck_at_its_commit() {
        run(tap, "BEGIN", "BEGIN");
        run(tap, UPDATE, "UPDATE 1");
        arm(Strike.FAIL_COMMIT);
        assertThat(run(tap, UPDATE, "UPDATE 1")).isEqualTo("UPDATE 1");
        assertThat(tap.fromClient("COMMIT")).contains("ROLLBACK");
    }

    @Test
    void a_fault_waits_while_nothing_is_committed() {
        arm(Strike.AMBIGUOUS_COMMIT);
        assertThat(run(tap, "SELECT 1", "SELECT 1")).isEqualTo("SELECT 1");
        assertThat(run(tap, UPDATE, "UPDATE 0")).isEqualTo("UPDATE 0");
        run(tap, "BEGIN", "BEGIN");
        run(tap, UPDATE, "UPDATE 1");
        assertThat(run(tap, "COMMIT", "")).isEqualTo("40001");
        // A client does not wait for the reply to its rollback.
        run(tap, "BEGIN", "BEGIN");
        run(tap, UPDATE, "");
        tap.fromClient("ROLLBACK");
        assertThat(struck).isEmpty();

        assertThat(run(tap, UPDATE, "UPDATE 1")).isEqualTo("40003");
        assertThat(run(tap, UPDATE, "UPDATE 1")).isEqualTo("UPDATE 1");
    }

    @Test
    void a_fault_in_two_taps_strikes_once_and_outlives_a_session() {
        Taps others = new Taps(() -> 0);
        others.arm(arm(Strike.AMBIGUOUS_COMMIT));
        SessionTap other = new SessionTap(others, "bank-1", "n2");
        tap.fromClient(UPDATE);
        assertThat(run(other, UPDATE, "UPDATE 1")).isEqualTo("UPDATE 1");
        tap.close();
        assertThat(run(other, UPDATE, "UPDATE 1")).isEqualTo("40003");
        assertThat(run(new SessionTap(taps, "kv-1", "n1"), UPDATE, "UPDATE 1"))
                .isEqualTo("UPDATE 1");
        assertThat(struck).hasSize(1);
    }

    @Test
    void a_repeated_fault_strikes_commits_that_overlap_until_it_is_withdrawn() {
        ConnectionFault fault = arm(Strike.AMBIGUOUS_COMMIT);
        fault.repeat();
        tap.fromClient(UPDATE);
        SessionTap other = new SessionTap(taps, "kv-2", "n2");
        assertThat(run(other, UPDATE, "UPDATE 1")).isEqualTo("40003");
        tap.close();
        fault.withdraw();
        assertThat(run(other, UPDATE, "UPDATE 1")).isEqualTo("UPDATE 1");
    }
}
