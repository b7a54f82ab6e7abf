package io.biplane.sql.session;

import io.biplane.base.key.Timestamp;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.StalenessBound;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.time.Interval;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The clauses {@code AS OF SYSTEM TIME with_max_staleness(..)} and {@code with_min_timestamp(..)},
 * and the queries that may have them. Source: CockroachDB "Follower Reads".
 */
@NullMarked
final class BoundedStaleness {
    private static final String MAX_STALENESS = "with_max_staleness";
    private static final String MIN_TIMESTAMP = "with_min_timestamp";

    private BoundedStaleness() {}

    /** The call that a statement's clause consists of, if it is one of the two. */
    static Optional<Expr.FunctionCall> clauseOf(Statement statement) {
        return statement instanceof Statement.Select select
                        && select.body() instanceof Query.Block block
                ? block.asOf().flatMap(BoundedStaleness::call)
                : Optional.empty();
    }

    static Optional<Expr.FunctionCall> call(Expr clause) {
        return clause instanceof Expr.FunctionCall call
                        && List.of(MAX_STALENESS, MIN_TIMESTAMP).contains(call.name())
                ? Optional.of(call)
                : Optional.empty();
    }

    /** The refusal of such a clause anywhere but on a query outside a transaction. */
    static SqlException misplaced(Expr clause) {
        return SqlError.of(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        "bounded staleness needs a SELECT outside a transaction")
                .at(clause.position())
                .hint("Name a time instead, such as follower_read_timestamp().")
                .toException();
    }

    static StalenessBound evaluate(Expr.FunctionCall call, SessionContext view, Timestamp now) {
        List<Expr> arguments = call.arguments();
        if (arguments.isEmpty() || arguments.size() > 2) {
            throw SqlError.of(SqlState.UNDEFINED_FUNCTION, "unknown signature: " + call.name())
                    .at(call.position())
                    .hint(
                            "Write with_max_staleness('10s') or with_min_timestamp(now() - INTERVAL '10s'),"
                                    + " with true as a second argument for the nearest replica only.")
                    .toException();
        }
        boolean isStaleness = call.name().equals(MAX_STALENESS);
        SqlType type = isStaleness
                ? SqlType.of(Types.named("interval").orElseThrow())
                : SqlType.TIMESTAMPTZ;
        Object given = argument(call, 0, type, view);
        Timestamp oldest = SystemTime.of(
                given instanceof Interval back
                        ? new Interval(-back.months(), -back.days(), -back.micros())
                        : given,
                type.kind(),
                now,
                view.style());
        if (oldest.isAfter(now)) {
            throw invalid(
                    call,
                    isStaleness
                            ? "interval duration for with_max_staleness must be greater or equal to 0"
                            : "timestamp for with_min_timestamp must be less than or equal to statement_timestamp()");
        }
        return new StalenessBound(
                oldest,
                now,
                arguments.size() == 2 && (Boolean) argument(call, 1, SqlType.BOOL, view));
    }

    private static Object argument(
            Expr.FunctionCall call, int index, SqlType type, SessionContext view) {
        Object value = view.evaluate(Binder.constant(
                call.arguments().get(index), type, view.sessionVariables().textSettings()));
        if (value == Null.NULL) {
            throw invalid(call, "the arguments of " + call.name() + " cannot be NULL");
        }
        return value;
    }

    private static SqlException invalid(Expr call, String message) {
        return SqlError.of(SqlState.INVALID_PARAMETER_VALUE, message)
                .at(call.position())
                .toException();
    }

    /** Throws 0A000 unless the plan reads one key: two replicas could choose different times. */
    static void checkPlan(PhysicalPlan plan, Expr clause) {
        if (!(plan.action() instanceof PhysicalPlan.Read read && readsOneKey(read.root()))) {
            throw SqlError.of(
                            SqlState.FEATURE_NOT_SUPPORTED,
                            "unimplemented: cannot use bounded staleness for queries that may touch more than"
                                    + " one row or require an index join")
                    .at(clause.position())
                    .hint(
                            "Look the row up by its primary key or a covering unique index, or use follower_read_timestamp().")
                    .toException();
        }
    }

    private static boolean readsOneKey(PlanNode node) {
        if (node instanceof PlanNode.Scan scan) {
            return scan.constraint().isOnePoint(scan.index().keyLength());
        } else if (node instanceof PlanNode.Project project) {
            return readsOneKey(project.input());
        } else if (node instanceof PlanNode.Filter filter) {
            return readsOneKey(filter.input());
        } else if (node instanceof PlanNode.Sort sort) {
            return readsOneKey(sort.input());
        }
        return node instanceof PlanNode.Take take && readsOneKey(take.input());
    }
}
