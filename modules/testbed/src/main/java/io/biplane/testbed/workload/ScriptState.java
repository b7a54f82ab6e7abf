package io.biplane.testbed.workload;

import io.biplane.sql.session.StatementResult;

import org.jspecify.annotations.NullMarked;

/**
 * Where an operation stands that sends its statements as text, without preparing them, and handles
 * their errors itself. Immutable, since an interrupted operation may begin again.
 */
@NullMarked
public interface ScriptState {
    /**
     * The step after the statement's result, whether it has succeeded or not.
     *
     * @param hasTime whether the operation's time allows a retry
     */
    Step after(StatementResult result, boolean hasTime);

    /**
     * Whether nothing of the operation has taken effect if its session ends here.
     *
     * @param neverBegan whether the session certainly never began the statement
     */
    boolean hadNoEffect(boolean neverBegan);

    /** How often the operation has started again after 40001. */
    int retries();
}
