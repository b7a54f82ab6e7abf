package io.biplane.sql.scalar;

import io.biplane.base.invariant.InvariantViolation;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * What a statement's expressions may refer to beside the row.
 *
 * @param parameters values of {@code $1} …, converted to their inferred types
 * @param nowMicros statement or transaction time, microseconds since 2000-01-01 UTC
 * @param rowIds source of {@code unique_rowid()}
 * @param arguments what the query around this one passes in, for the row it is at
 * @param evaluators of the plan that is run
 * @param session that runs it
 * @param steps told of the {@link Steps} that functions take
 */
public record EvalContext(
        Object[] parameters,
        long nowMicros,
        LongSupplier rowIds,
        Object[] arguments,
        Evaluators evaluators,
        SessionInfo session,
        LongConsumer steps) {
    private static final Object[] NO_VALUES = new Object[0];

    /** For what depends on its operands alone, and is compiled by who computes it. */
    public static final EvalContext NONE = new EvalContext(
            NO_VALUES,
            0,
            () -> {
                throw new InvariantViolation("a constant asked for a row id");
            },
            Evaluators.NONE);

    /** For constants of a session's statements. */
    public static EvalContext of(SessionInfo constants) {
        return new EvalContext(NO_VALUES, 0, NONE.rowIds, Evaluators.NONE, constants);
    }

    /** Of a query that stands for itself, away from its session. */
    public EvalContext(
            Object[] parameters, long nowMicros, LongSupplier rowIds, Evaluators evaluators) {
        this(parameters, nowMicros, rowIds, evaluators, SessionInfo.NONE);
    }

    /** Of a query that stands for itself. */
    public EvalContext(
            Object[] parameters,
            long nowMicros,
            LongSupplier rowIds,
            Evaluators evaluators,
            SessionInfo session) {
        this(parameters, nowMicros, rowIds, NO_VALUES, evaluators, session, Steps.UNCOUNTED);
    }

    /** The same for a query within a query. */
    public EvalContext with(Object[] newArguments) {
        return new EvalContext(
                parameters, nowMicros, rowIds, newArguments, evaluators, session, steps);
    }

    /** The same, with the steps of functions told to {@code meter}. */
    public EvalContext metered(LongConsumer meter) {
        return new EvalContext(
                parameters, nowMicros, rowIds, arguments, evaluators, session, meter);
    }

    /** The compiled form of a scalar that is a part of the plan. */
    public Evaluator evaluator(Scalar scalar) {
        return evaluators.of(scalar);
    }

    /** The compiled forms of a list that is a part of the plan. */
    public Evaluator[] evaluators(List<Scalar> scalars) {
        return evaluators.of(scalars);
    }

    /** The same with the default time zone and styles, and no session to ask. */
    public EvalContext withoutSession() {
        return new EvalContext(
                parameters, nowMicros, rowIds, arguments, evaluators, SessionInfo.NONE, steps);
    }
}
