package io.biplane.base.async;

/**
 * Thrown by a callback to fail its promise. It has no stack trace: it is an answer to a user, and
 * filling traces would dominate the cost of failing statements.
 */
public abstract class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    protected ProblemException(String message) {
        super(message, null, false, false);
    }

    public abstract Problem error();
}
