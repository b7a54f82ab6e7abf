package io.biplane.kernel.host;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * A process's view of its CPU: how loaded it is, whose work runs, and which work may be held back
 * while it is overloaded.
 */
@NullMarked
public interface Cores {
    /**
     * Nominal work after which a task lets others have its core. Its own actor still waits for it,
     * so an actor that must stay responsive charges no more for one message. Source: the time slice
     * of Go's scheduler.
     */
    long TIME_SLICE_NANOS = 10_000_000L;

    /** How an actor's tasks reach a core of an overloaded machine. */
    enum Lane {
        /** First in, first out, ahead of the gate's work. */
        DIRECT,
        /** Through the gate, behind the work that the same account has already begun. */
        GATED_NEW,
        /** Through the gate. */
        GATED,
        /** Through the gate, ahead of the same account's other work. */
        GATED_FIRST
    }

    /** Orders the work that waits for an overloaded machine. */
    interface Gate {
        /**
         * Offers a task of a gated actor.
         *
         * @param turn starts the task; to be returned by {@link #next}
         * @return false if the task is to run without the gate
         */
        boolean hold(CpuAccount account, Lane lane, Runnable turn);

        /** Removes the turn that gets the free core; empty if none may run now. */
        Optional<Runnable> next();

        boolean isEmpty();
    }

    /** The number of cores that faults have left; at least 1. */
    int working();

    /** Whether no core has been idle for 2 ms. */
    boolean isOverloaded();

    /** The account of that id, created on first use. */
    CpuAccount account(long id);

    /** Assigns the running task and all later ones of the running actor to an account. */
    void runActorAs(CpuAccount account, Lane lane);

    /** Assigns only the running task to an account. */
    void runTaskAs(CpuAccount account);

    /** Installs the gate until the process ends. */
    void gate(Gate gate);

    /** Wraps work as a turn for {@link Gate#next}, which runs it as a task of this process. */
    Runnable turn(Runnable work);
}
