package io.biplane.kernel.host;

import java.util.Optional;

/**
 * What a disk gives back is not what was written to it: a checksum fails, or a record of another
 * place or time lies there. Whoever meets it must end the node's process: what is missing may be a
 * vote, a promise or a row that others rely on.
 *
 * <p>Source: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage" (FAST 2018).
 */
public final class DamagedStoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String store;
    private final String finding;

    /**
     * @param store which one, such as {@code records}
     * @param finding what was found where
     */
    public DamagedStoreException(String store, String finding) {
        super("the disk's " + store + " are damaged: " + finding
                + "; a node must not go on with them: give it an empty disk and let the others "
                + "bring it what it had");
        this.store = store;
        this.finding = store + ": " + finding;
    }

    /** What was found where, without the remedy of a node. */
    public String finding() {
        return finding;
    }

    /** In which one it was found, such as {@code records}. */
    public String store() {
        return store;
    }

    /** The damage a failure comes from, however often it was wrapped; empty when from none. */
    public static Optional<DamagedStoreException> in(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DamagedStoreException damaged) {
                return Optional.of(damaged);
            }
        }
        return Optional.empty();
    }
}
