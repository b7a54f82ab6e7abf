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
    private static final String OF_DISK = "the disk's ";
    private static final String DAMAGED = " are damaged: ";

    private final String finding;

    /**
     * @param store which one, such as {@code records}
     * @param finding what was found where
     */
    public DamagedStoreException(String store, String finding) {
        super(OF_DISK + store + DAMAGED + finding
                + "; a node must not go on with them: give it an empty disk and let the others "
                + "bring it what it had");
        this.finding = store + ": " + finding;
    }

    /** What was found where, without the remedy of a node. */
    public String finding() {
        return finding;
    }

    /** The store that the message of such an exception names; empty for any other text. */
    public static Optional<String> storeIn(String message) {
        int end = message.indexOf(DAMAGED);
        return message.startsWith(OF_DISK) && end >= OF_DISK.length()
                ? Optional.of(message.substring(OF_DISK.length(), end))
                : Optional.empty();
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
