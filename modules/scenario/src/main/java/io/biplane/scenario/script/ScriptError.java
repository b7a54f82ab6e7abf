package io.biplane.scenario.script;

/** An error of a running script. Its message begins with the SQLSTATE that SQL has for it. */
final class ScriptError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ScriptError(String sqlState, String message) {
        super(sqlState + " " + message, null, false, false);
    }

    static ScriptError outOfRange(String message) {
        return new ScriptError("22003", message);
    }

    static ScriptError badArgument(String message) {
        return new ScriptError("22023", message);
    }
}
