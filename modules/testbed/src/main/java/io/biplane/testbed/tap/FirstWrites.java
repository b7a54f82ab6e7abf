package io.biplane.testbed.tap;

import io.biplane.sqlserver.pgwire.message.ClientStream.Frame;
import io.biplane.sqlserver.pgwire.message.ServerStream;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Finds the first write of each explicit transaction among the messages that a client sends. */
final class FirstWrites {
    /** Whether a BEGIN has been sent, and since then neither a write nor the transaction's end. */
    private boolean isAwaited;

    private @Nullable Found found;

    /** The size of the message that was found, and of those after it. */
    private int tailBytes;

    /**
     * The Execute or Query of a first write.
     *
     * @param index of the write among the statements of a Query
     * @param offset of the message in the client's last bytes
     */
    record Found(LoggedStatement statement, int index, Frame frame, int offset) {
        List<String> tables() {
            return ((Effect.Change) statement.effects().get(index)).tables();
        }

        /** The client's last bytes, with an error that names {@link Request#MISSING} instead. */
        byte[] failing(byte[] bytes) {
            ServerStream changed = new ServerStream().raw(Arrays.copyOf(bytes, offset));
            if (frame.type() == 'Q') {
                changed.begin('Q')
                        .text(statement.text().replacingFrom(index, "EXECUTE " + Request.MISSING))
                        .end();
            } else {
                changed.begin('E').text(Request.MISSING).i32(0).end();
            }
            return changed.raw(Arrays.copyOfRange(bytes, offset + size(frame), bytes.length))
                    .take(Integer.MAX_VALUE);
        }
    }

    private static int size(Frame frame) {
        return Request.HEADER_BYTES + frame.content().length;
    }

    /** Takes each message of the client. */
    void passed(Frame frame) {
        tailBytes += size(frame);
    }

    /** Takes an Execute or a Query, after {@link #passed}. */
    void sent(LoggedStatement statement, Frame frame) {
        for (int i = 0; i < statement.effects().size(); i++) {
            Effect effect = statement.effects().get(i);
            if (effect == Effect.Plain.BEGIN) {
                isAwaited = true;
            } else if (effect == Effect.Plain.COMMIT || effect == Effect.Plain.ROLLBACK) {
                ended();
            } else if (isAwaited && effect instanceof Effect.Change) {
                isAwaited = false;
                found = new Found(statement, i, frame, 0);
                tailBytes = size(frame);
            }
        }
    }

    void ended() {
        isAwaited = false;
    }

    /**
     * The first write that the client's last bytes hold whole.
     *
     * @param length of those bytes, up to the end of their last whole message
     */
    Optional<Found> take(int length) {
        Found last = found;
        found = null;
        return Optional.ofNullable(last)
                .filter(_ -> tailBytes <= length)
                .map(one -> new Found(one.statement, one.index, one.frame, length - tailBytes));
    }
}
