package io.biplane.kernel.network;

import akka.actor.typed.ActorRef;
import akka.actor.typed.internal.AdaptMessage;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.wire.ActorAddress;
import io.biplane.kernel.wire.ActorRefs;
import io.biplane.kernel.wire.PathSizes;
import io.biplane.kernel.wire.WireCodecs;
import io.biplane.kernel.wire.WireWriter;

import scala.util.Failure;
import scala.util.Success;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Messages as frames. Their size is counted when a link, a rule or a watcher needs it; the bytes
 * themselves are made only where somebody wants to see them: in the wire check, and when a packet
 * is damaged.
 *
 * <p>A network without codecs carries whatever it is given, by reference, at a flat size.
 */
final class Framing {
    /** Size of a message on a network without codecs. Our choice: a small RPC. */
    static final int FLAT_BYTES = 256;

    private final Optional<WireCodecs> codecs;
    private final Function<ActorAddress, Optional<ActorRef<?>>> living;
    private final boolean isChecking;
    private final PathSizes paths = new PathSizes();

    /**
     * How messages travel.
     *
     * @param living finds the actors that run
     * @param isChecking whether receivers get what was read from the bytes, not what was sent
     */
    Framing(
            Optional<WireCodecs> codecs,
            Function<ActorAddress, Optional<ActorRef<?>>> living,
            boolean isChecking) {
        this.codecs = codecs;
        this.living = living;
        this.isChecking = isChecking;
    }

    /** Size of a message's frame. */
    int bytes(Consumer<WireWriter> to, Object message) {
        Optional<WireMessage> wire = onWire(message);
        return wire.isPresent() ? codecs.get().frameBytes(paths, to, wire.get()) : FLAT_BYTES;
    }

    /** The message as its receiver gets it. */
    Object carried(Consumer<WireWriter> to, Object message) {
        Optional<WireMessage> wire = onWire(message);
        if (wire.isEmpty()) {
            return message;
        }
        if (!isChecking) {
            codecs.get().codec(wire.get()); // fails if there is none
            return message;
        }
        WireWriter out = WireWriter.encoding();
        byte[] frame = codecs.get().frame(out, to, wire.get());
        int size = bytes(to, message);
        if (DeclaredLength.of(frame) != size) {
            throw new InvariantViolation(wire.get().getClass().getName() + " takes "
                    + DeclaredLength.of(frame) + " bytes, its codec counts " + size);
        }
        Iterator<ActorRef<?>> written = out.refs().iterator();
        // An actor that has stopped may still be told something, which then travels and is lost:
        // for it the reference that was written stands in.
        ActorRefs refs = address -> {
            ActorRef<?> own = written.next();
            // A guardian has no uid that would tell it from that of its host's next process.
            return address.uid() == 0 ? own : living.apply(address).orElse(own);
        };
        return wrapped(message, codecs.get().read(frame, refs));
    }

    /**
     * Has a receiver read a frame of which one byte has changed on the way. It must see that; a
     * network without codecs takes it for granted.
     */
    void damage(Consumer<WireWriter> to, Object message, SimRandom random) {
        Optional<WireMessage> wire = onWire(message);
        if (wire.isEmpty()) {
            return;
        }
        byte[] frame = codecs.get().frame(WireWriter.encoding(), to, wire.get());
        frame[random.nextInt(frame.length)] ^= (byte) (1 + random.nextInt(255));
        WireMessage read;
        try {
            read = codecs.get().read(frame, address -> living.apply(address).orElseThrow());
        } catch (CorruptDataException seen) {
            return;
        }
        throw new InvariantViolation("a damaged frame was read as " + read);
    }

    /** The message with a codec that travels in one of Akka's; empty without codecs. */
    private Optional<WireMessage> onWire(Object message) {
        if (codecs.isEmpty()) {
            return Optional.empty();
        }
        Object inner = message instanceof AdaptMessage<?, ?> adapt ? adapt.message() : message;
        if (inner instanceof Failure<?>) {
            return Optional.empty();
        }
        Object plain = inner instanceof Success<?> success ? success.value() : inner;
        if (plain instanceof WireMessage wire) {
            return Optional.of(wire);
        }
        throw new InvariantViolation(
                plain.getClass().getName() + " is sent to another host and is no WireMessage");
    }

    /** Another message in the place of the one that {@code outer} is or carries. */
    private static Object wrapped(Object outer, WireMessage inner) {
        if (!(outer instanceof AdaptMessage<?, ?> adapt)) {
            return inner;
        }
        @SuppressWarnings("unchecked")
        AdaptMessage<Object, Object> adapted = (AdaptMessage<Object, Object>) adapt;
        Object content = adapt.message() instanceof Success<?> ? new Success<>(inner) : inner;
        return adapted.copy(content, adapted.adapter());
    }
}
