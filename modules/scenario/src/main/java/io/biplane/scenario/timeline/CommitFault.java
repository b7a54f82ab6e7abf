package io.biplane.scenario.timeline;

import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Role;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * Faults of a client's connection at a transaction that writes. A step strikes the next such
 * transaction and is then complete; with {@code for}, it strikes each one in that time.
 */
@NullMarked
public sealed interface CommitFault extends Verb {
    /** Ends the description of each verb. */
    String WHEN = " Strikes the next transaction that writes; with for, each one in that time.";

    Aim aim();

    @Override
    default String label(List<List<String>> names) {
        return name()
                + " "
                + aim().load().orElse("of any client")
                + aim().table().map(table -> " on " + table).orElse("");
    }

    /** Which transactions may be struck. */
    record Aim(
            @Key(
                    name = "load",
                    form = Form.LOAD,
                    doc = "The load whose clients are affected. Default: all clients, also those"
                            + " on real sockets and the application of a JDBC test.")
            Optional<String> load,

            @Key(
                    name = "table",
                    form = Form.TEXT,
                    doc = "A table to which the transaction must write. Default: any.")
            Optional<String> table) {}

    /** {@code lose_commit_reply}. */
    @Declared(
            word = "lose_commit_reply",
            role = Role.FAULT,
            course = Course.WAITS,
            cost = Cost.NONE,
            doc = "A commit succeeds, and the connection is reset before its reply." + WHEN)
    record LoseReply(Aim aim) implements CommitFault {}

    /** {@code drop_before_commit}. */
    @Declared(
            word = "drop_before_commit",
            role = Role.FAULT,
            course = Course.WAITS,
            cost = Cost.NONE,
            doc = "The connection is reset before the server gets a commit." + WHEN)
    record DropBefore(Aim aim) implements CommitFault {}

    /** {@code fail_commit}. */
    @Declared(
            word = "fail_commit",
            role = Role.FAULT,
            course = Course.WAITS,
            cost = Cost.NONE,
            doc = "A commit rolls back, and is answered with 40001." + WHEN)
    record Fail(Aim aim) implements CommitFault {}

    /** {@code fail_first_write}. */
    @Declared(
            word = "fail_first_write",
            role = Role.FAULT,
            course = Course.WAITS,
            cost = Cost.NONE,
            doc = "The first write of an explicit transaction is answered with 40001." + WHEN)
    record FailFirstWrite(Aim aim) implements CommitFault {}

    /** {@code ambiguous_commit}. */
    @Declared(
            word = "ambiguous_commit",
            role = Role.FAULT,
            course = Course.WAITS,
            cost = Cost.NONE,
            doc = "A commit succeeds, and is answered with 40003." + WHEN)
    record AmbiguousCommit(Aim aim) implements CommitFault {}

    /** {@code ambiguous_rollback}. */
    @Declared(
            word = "ambiguous_rollback",
            role = Role.FAULT,
            course = Course.WAITS,
            cost = Cost.NONE,
            doc = "A commit rolls back, and is answered with 40003." + WHEN)
    record AmbiguousRollback(Aim aim) implements CommitFault {}
}
