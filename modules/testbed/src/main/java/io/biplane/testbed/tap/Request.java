package io.biplane.testbed.tap;

import io.biplane.sqlserver.pgwire.message.ServerStream;

import java.util.Arrays;
import java.util.List;

/**
 * The messages that a client has just sent for a transaction that writes.
 *
 * @param tailBytes the size of the last Query, or of the last Execute and the messages after it
 * @param isSimple whether it ends with a Query, and not with a Sync
 */
record Request(Ending ending, List<String> tables, int tailBytes, boolean isSimple) {
    /** The name of a portal and of a prepared statement that do not exist. */
    static final String MISSING = "biplane_fail_commit";

    /** A message's type and length. It is all of a Sync. */
    static final int HEADER_BYTES = 5;

    /** Whether and how a request commits. */
    enum Ending {
        NONE,
        /** It is a COMMIT alone. */
        COMMIT,
        /** It is a RELEASE SAVEPOINT cockroach_restart alone. */
        RELEASE,
        /** It is a whole transaction of queries and changes, without BEGIN. */
        AUTO_COMMIT,
        /** It commits in a way that cannot be undone, as a schema change or a script may. */
        OTHER
    }

    /** Whether {@link #failing} works, if the client's last write had so many bytes. */
    boolean canFail(int length) {
        return switch (ending) {
            case NONE, OTHER -> false;
            case COMMIT, RELEASE -> tailBytes <= length;
            case AUTO_COMMIT -> (isSimple ? tailBytes : HEADER_BYTES) <= length;
        };
    }

    /**
     * The client's last write, changed so that the server does not commit. A COMMIT becomes a
     * ROLLBACK. Any other commit becomes an error that names {@link #MISSING}.
     */
    byte[] failing(byte[] bytes) {
        boolean isAuto = ending == Ending.AUTO_COMMIT;
        int kept = bytes.length - (isAuto && !isSimple ? HEADER_BYTES : tailBytes);
        ServerStream changed = new ServerStream().raw(Arrays.copyOf(bytes, kept));
        if (ending == Ending.COMMIT) {
            // A Query may follow Parse and Bind, and is answered like an Execute and a Sync.
            changed.begin('Q').text("ROLLBACK").end();
        } else if (isAuto && isSimple) {
            // The statements of one Query are one transaction.
            changed.begin('Q')
                    .raw(Arrays.copyOfRange(bytes, kept + HEADER_BYTES, bytes.length - 1))
                    .text("\n;EXECUTE " + MISSING)
                    .end();
        } else {
            changed.begin('E').text(MISSING).i32(0).end();
            changed.signal('S');
        }
        return changed.take(Integer.MAX_VALUE);
    }
}
