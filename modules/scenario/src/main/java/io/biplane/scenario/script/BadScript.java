package io.biplane.scenario.script;

import io.biplane.scenario.source.Problem;

/** A mistake in a SQL file, which ends the reading of that file. */
public final class BadScript extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    public BadScript(SqlFile file, int offset, String message, String remedy) {
        super(message);
        this.problem = file.problem(offset, message, remedy);
    }

    public Problem problem() {
        return problem;
    }
}
