package io.biplane.junit.sim;

import org.jspecify.annotations.NullMarked;

/** The instance that the test calls is dead, or has died during the call. */
@NullMarked
public final class InstanceDownException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    InstanceDownException(String message) {
        super(message);
    }
}
