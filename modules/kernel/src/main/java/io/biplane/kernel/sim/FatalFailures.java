package io.biplane.kernel.sim;

import akka.actor.IllegalActorStateException;
import akka.actor.InvalidActorNameException;
import akka.actor.InvalidMessageException;
import akka.actor.typed.internal.adapter.ActorAdapter.TypedActorFailedException;

import io.biplane.base.invariant.InvariantViolation;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which of the failures that Akka catches stop a run.
 *
 * @param stopsOnBugs see {@link SimulationBuilder#stopOnBugs}
 * @param kinds see {@link SimulationBuilder#stopOn}
 */
record FatalFailures(boolean stopsOnBugs, List<Class<? extends Exception>> kinds) {

    /** Causes may form a ring. */
    private static final int CAUSES_MAX = 32;

    /**
     * Every event-sourced actor has a supervisor that stops it on this, which nobody has written.
     */
    private static final String OF_RECOVERY =
            "akka.persistence.typed.internal.JournalFailureException";

    /** What stops the run of an actor's failure; empty when it is the actors' own matter. */
    Optional<Throwable> in(Throwable failure) {
        if (failure instanceof TypedActorFailedException supervised) {
            Throwable cause = supervised.cause();
            return cause.getClass().getName().equals(OF_RECOVERY) && isOfAKind(cause)
                    ? Optional.of(deepest(cause))
                    : Optional.of(cause).filter(FatalFailures::isAssertion);
        }
        boolean isFatal = isAssertion(failure)
                || stopsOnBugs && isNobodysModel(deepest(failure))
                || isOfAKind(failure);
        return isFatal ? Optional.of(failure) : Optional.empty();
    }

    private boolean isOfAKind(Throwable failure) {
        return kinds.stream().anyMatch(kind -> kind.isInstance(deepest(failure)));
    }

    private static Throwable deepest(Throwable failure) {
        return causes(failure).reduce((outer, inner) -> inner).orElseThrow();
    }

    /** Akka wraps what is thrown while an actor starts or recovers, a test's assertion too. */
    static boolean isAssertion(Throwable failure) {
        return causes(failure).anyMatch(Error.class::isInstance)
                || InvariantViolation.isIn(failure);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(CAUSES_MAX);
    }

    /**
     * Whether it is an exception that Java or Scala define, or one of Akka's that only a bug can
     * cause. Akka's others, such as a death pact, are how a failure of another actor, modelled or
     * not, goes on.
     */
    private static boolean isNobodysModel(Throwable deepest) {
        String name = deepest.getClass().getName();
        return name.startsWith("java.")
                || name.startsWith("scala.")
                || deepest instanceof InvalidActorNameException
                || deepest instanceof InvalidMessageException
                || deepest instanceof IllegalActorStateException;
    }
}
