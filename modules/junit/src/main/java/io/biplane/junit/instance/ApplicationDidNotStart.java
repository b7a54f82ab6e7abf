package io.biplane.junit.instance;

import org.jspecify.annotations.NullMarked;

/** A framework could not start the application of a seed. */
@NullMarked
public final class ApplicationDidNotStart extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public ApplicationDidNotStart(Throwable cause) {
        super("the application did not start: " + cause, cause);
    }
}
