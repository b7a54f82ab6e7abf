package io.biplane.kernel.wire;

import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.invariant.ViolationListener;
import io.biplane.kernel.host.WireMessage;

import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/** The codecs of all messages that a network carries, and the frames they travel in. */
public final class WireCodecs {
    private static final int LENGTH_BYTES = 4;
    private static final int CHECKSUM_BYTES = 4;
    private static final int HEADER_BYTES = LENGTH_BYTES + CHECKSUM_BYTES;

    private final TreeMap<Integer, WireCodec<?>> byType = new TreeMap<>();
    /** For look-ups only: its order is nobody's business. */
    private final Map<Class<?>, WireCodec<?>> byClass = new IdentityHashMap<>();

    private WireCodecs(Collection<WireCodec<?>> codecs) {
        for (WireCodec<?> codec : codecs) {
            WireCodec<?> sameType = byType.put(codec.type(), codec);
            WireCodec<?> sameClass = byClass.put(codec.messageClass(), codec);
            if (sameType != null || sameClass != null) {
                throw new IllegalArgumentException("two codecs for type " + codec.type() + " or "
                        + codec.messageClass().getName());
            }
        }
    }

    /** A registry; no two codecs may share a type number or a class. */
    public static WireCodecs of(Collection<WireCodec<?>> codecs) {
        return new WireCodecs(codecs);
    }

    /** All codecs by type number. */
    public List<WireCodec<?>> all() {
        return List.copyOf(byType.values());
    }

    /** The codec of a class. */
    public Optional<WireCodec<?>> of(Class<?> messageClass) {
        return Optional.ofNullable(byClass.get(messageClass));
    }

    /** @throws InvariantViolation if the message has none */
    public WireCodec<?> codec(WireMessage message) {
        WireCodec<?> codec = byClass.get(message.getClass());
        if (codec == null) {
            throw new InvariantViolation("no codec for " + message.getClass().getName()
                    + ": add one to the registry of its layer");
        }
        return codec;
    }

    // ------------------------------------------------------------------ writing

    /**
     * The {@link DeclaredLength} of a message's frame, without making it.
     *
     * @param sizes of the network it travels on
     * @param to writes the destination: {@link WireWriter#service} or {@link WireWriter#actor}
     */
    public int frameBytes(PathSizes sizes, Consumer<WireWriter> to, WireMessage message) {
        WireWriter counted = write(WireWriter.sizing(sizes), to, message);
        return (int) Math.min(
                HEADER_BYTES + counted.length() + counted.omittedBytes(), Integer.MAX_VALUE);
    }

    /** A message's frame; {@code out} is fresh and knows afterwards which references it has. */
    public byte[] frame(WireWriter out, Consumer<WireWriter> to, WireMessage message) {
        byte[] content = write(out, to, message).toBytes();
        return new ByteWriter(HEADER_BYTES + content.length)
                .i32(CHECKSUM_BYTES + content.length)
                .i32(checksum(content, 0))
                .raw(content)
                .toBytes();
    }

    private WireWriter write(WireWriter out, Consumer<WireWriter> to, WireMessage message) {
        to.accept(out);
        message(out, message);
        return out;
    }

    /** Writes type, version and fields, for instance of a message within another. */
    public void message(WireWriter out, WireMessage message) {
        WireCodec<?> codec = codec(message);
        out.varint(codec.type()).varint(codec.version());
        codec.write(message, out);
    }

    private static int checksum(byte[] bytes, int from) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, from, bytes.length - from);
        return (int) checksum.getValue();
    }

    // ------------------------------------------------------------------ reading

    /**
     * The message in a frame.
     *
     * @throws CorruptDataException when there is none; never anything else, whatever the bytes
     */
    public WireMessage read(byte[] frame, ActorRefs refs) {
        WireReader in = new WireReader(frame, 0, frame.length, refs);
        int length = in.i32();
        if (length != in.remaining()) {
            throw new CorruptDataException(
                    length > in.remaining() ? Reason.TRUNCATED : Reason.OVERSIZED,
                    "a frame of " + length + " bytes has " + in.remaining());
        }
        int expected = in.i32();
        if (checksum(frame, HEADER_BYTES) != expected) {
            throw new CorruptDataException(Reason.MALFORMED, "the checksum does not match");
        }
        in.destination();
        return message(in);
    }

    /** Reads type, version and fields; what is behind the fields it knows is skipped. */
    public WireMessage message(WireReader in) {
        int type = in.varint32();
        WireCodec<?> codec = byType.get(type);
        if (codec == null) {
            throw new CorruptDataException(
                    Reason.UNKNOWN_TYPE, "this build knows no message of type " + type);
        }
        in.version(codec.version());
        return guarded(() -> codec.reader().apply(in), codec);
    }

    /**
     * Values check themselves as they are made. What they refuse here is no bug of this process: it
     * came from outside, so nobody is told of a violation.
     */
    private static <M> M guarded(Supplier<M> read, WireCodec<?> codec) {
        Object[] result = new Object[1];
        ViolationListener.within(violation -> {}, () -> {
            try {
                result[0] = read.get();
            } catch (CorruptDataException corrupt) {
                throw corrupt;
            } catch (RuntimeException refused) {
                throw new CorruptDataException(
                        "no " + codec.messageClass().getSimpleName() + ": " + refused.getMessage(),
                        refused);
            }
        });
        @SuppressWarnings("unchecked")
        M message = (M) result[0];
        return message;
    }
}
