package io.biplane.junit.instance;

/**
 * A test asks for what cannot be, such as a load that is not there. That says nothing of the
 * cluster, and is never the bug that is expected.
 */
public final class TestMistake extends AssertionError {
    private static final long serialVersionUID = 1L;

    public TestMistake(String message) {
        super(message);
    }

    public TestMistake(String message, Throwable cause) {
        super(message, cause);
    }
}
