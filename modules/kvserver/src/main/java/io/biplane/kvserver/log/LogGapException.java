package io.biplane.kvserver.log;

import java.util.Optional;

/**
 * A write does not join the log before it. Either the replica is wrong, or a disk that loses its
 * syncs has kept the deletion of a journal's events, and not the snapshot that stood for them.
 */
public final class LogGapException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LogGapException(String finding) {
        super(finding);
    }

    /** What was found, if that is among the causes of a failure. */
    public static Optional<String> in(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof LogGapException) {
                return Optional.of(cause.getMessage());
            }
        }
        return Optional.empty();
    }
}
