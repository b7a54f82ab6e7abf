package io.biplane.kernel.wire;

import akka.actor.typed.ActorRef;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.CorruptDataException;

import java.util.ArrayDeque;

/** Reads what a {@link WireWriter} wrote, in the same order. One use, one owner. */
public final class WireReader extends ByteReader {
    /** Of an actor or its system. Our choice: several times the longest there is. */
    private static final int NAME_BYTES_MAX = 1_024;

    private final ActorRefs refs;

    public WireReader(byte[] bytes, int from, int to, ActorRefs refs) {
        super(bytes, from, to);
        this.refs = refs;
    }

    /** A reference to an actor that takes messages of the type its writer knew. */
    public <T> ActorRef<T> ref() {
        return refs.resolve(address()).unsafeUpcast();
    }

    /** Passes the destination: who got the frame knows it. */
    void destination() {
        int kind = u8();
        if (kind == WireWriter.TO_SERVICE) {
            text();
        } else if (kind == WireWriter.TO_ACTOR) {
            address();
        } else {
            throw new CorruptDataException(
                    CorruptDataException.Reason.MALFORMED, "no destination of kind " + kind);
        }
    }

    private ActorAddress address() {
        String system = text(NAME_BYTES_MAX);
        int uid = i32();
        ArrayDeque<String> names = new ArrayDeque<>();
        for (int left = count(1); left > 0; left--) {
            names.addFirst(text(NAME_BYTES_MAX));
        }
        return new ActorAddress(system, "/" + String.join("/", names), uid);
    }
}
