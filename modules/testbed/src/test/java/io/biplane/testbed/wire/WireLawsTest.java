package io.biplane.testbed.wire;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;

import com.sun.management.ThreadMXBean;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.wire.ActorAddress;
import io.biplane.kernel.wire.ActorRefs;
import io.biplane.kernel.wire.PathSizes;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireCodecs;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What holds for the codec of every message, over drawn messages. */
class WireLawsTest {
    private static final WireCodecs CODECS = ClusterWire.CODECS;
    /** An exception with its trace and text, and classes that are loaded for it. */
    private static final long ALLOCATED_FLAT_BYTES = 250_000;
    /** A key of one byte is an object with an array in a list. */
    private static final long ALLOCATED_PER_BYTE = 100;

    /** An exception with its trace and text. */
    private static final long EXCEPTION_BYTES = 30_000;

    private static final int TAIL_BYTES = 100_000;

    private static final Simulation SIMULATION = Simulation.builder().seed(1).build();
    private static final List<ActorRef<?>> REFS = new ArrayList<>();
    private static final TreeMap<String, ActorRef<?>> BY_ADDRESS = new TreeMap<>();

    static {
        SIMULATION
                .addHost("n1", HostSpec.defaults())
                .boot(services -> Behaviors.setup(context -> {
                    for (String name : List.of("kv", "session-12")) {
                        REFS.add(context.spawn(Behaviors.empty(), name));
                    }
                    return Behaviors.empty();
                }));
        REFS.forEach(ref -> BY_ADDRESS.put(
                new ActorAddress(
                                "n1",
                                ref.path().toStringWithoutAddress(),
                                ref.path().uid())
                        .toString(),
                ref));
    }

    private static final ActorRefs RESOLVE = address -> {
        ActorRef<?> ref = BY_ADDRESS.get(address.toString());
        if (ref == null) {
            throw new CorruptDataException(Reason.MALFORMED, "nobody is at " + address);
        }
        return ref;
    };

    private final SimRandom random = new SimRandom(20, "wire");
    private final DrawnValues values = new DrawnValues(random, REFS);

    @AfterAll
    static void end() {
        SIMULATION.close();
    }

    static Stream<WireCodec<?>> codecs() {
        return CODECS.all().stream();
    }

    private static byte[] bytes(WireMessage message) {
        WireWriter out = WireWriter.encoding();
        CODECS.message(out, message);
        return out.toBytes();
    }

    private static WireMessage read(byte[] bytes, int length) {
        return CODECS.message(new WireReader(bytes, 0, length, RESOLVE));
    }

    /** Also: the size is known without encoding, and a newer writer's fields are skipped. */
    @ParameterizedTest
    @MethodSource("codecs")
    void when_aMessageIsReadBack_then_itIsTheSame(WireCodec<?> codec) {
        for (int i = 0; i < 100; i++) {
            WireMessage message = values.draw(codec.messageClass());
            byte[] frame = CODECS.frame(WireWriter.encoding(), out -> out.service("x"), message);
            assertThat(CODECS.frameBytes(new PathSizes(), out -> out.service("x"), message))
                    .isEqualTo(frame.length);
            WireMessage back = CODECS.read(frame, RESOLVE);
            assertThat(SameValue.of(message, back))
                    .as("%s%nwas read as%n%s", message, back)
                    .isTrue();
            byte[] bytes = bytes(message);
            assertThat(bytes(back)).isEqualTo(bytes);
            byte[] longer = Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(9));
            assertThat(bytes(read(longer, longer.length))).isEqualTo(bytes);
        }
    }

    /** All prefixes, and as many damaged bytes: a message, or the one exception there is for it. */
    @ParameterizedTest
    @MethodSource("codecs")
    void when_bytesAreCutOrChanged_then_theyAreReadOrRefusedAtNoGreatCost(WireCodec<?> codec) {
        damage(codec, 15, 60);
    }

    /** A million changed bytes. */
    @Test
    @Tag("nightly")
    void when_aMillionBytesAreChanged_then_eachIsReadOrRefused() {
        int each = 1_000_000 / CODECS.all().size() / 1_000 + 1;
        CODECS.all().forEach(codec -> damage(codec, each, 1_000));
    }

    private void damage(WireCodec<?> codec, int messages, int changes) {
        for (int i = 0; i < messages; i++) {
            byte[] bytes = bytes(values.draw(codec.messageClass()));
            long most = ALLOCATED_FLAT_BYTES + ALLOCATED_PER_BYTE * bytes.length;
            for (int length = 0; length < bytes.length; length++) {
                readDamaged(bytes, length);
            }
            for (int change = 0; change < changes; change++) {
                int at = random.nextInt(bytes.length);
                byte before = bytes[at];
                bytes[at] ^= (byte) (1 + random.nextInt(255));
                if (allocatedToRead(bytes) >= most) {
                    // The first refusal of each kind loads classes.
                    assertThat(allocatedToRead(bytes))
                            .as("%s of %d bytes", codec, bytes.length)
                            .isLessThan(most);
                }
                bytes[at] = before;
            }
        }
    }

    private long allocatedToRead(byte[] bytes) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        readDamaged(bytes, bytes.length);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    /**
     * Any field may be a length that the bytes behind it seem to bear out. Those are text of two
     * bytes a character, which is no element of anything: what is allocated is the length's doing.
     * Text is decoded into as many bytes as it has, then cut to half, and an exception may quote
     * it.
     */
    @ParameterizedTest
    @MethodSource("codecs")
    @Tag("slow")
    void when_aLengthIsCorrupt_then_itAllocatesNoMoreThanWhatIsThere(WireCodec<?> codec) {
        byte[] tail = "\u00e9".repeat(TAIL_BYTES / 2).getBytes(StandardCharsets.UTF_8);
        byte[] message = bytes(values.draw(codec.messageClass()));
        readDamaged(message, 1);
        for (int at = 0; at <= message.length; at++) {
            for (int elementBytes = 1; elementBytes <= 32; elementBytes *= 2) {
                for (boolean isFixed : new boolean[] {true, false}) {
                    int count = tail.length / elementBytes;
                    WireWriter out = WireWriter.encoding();
                    out.raw(Arrays.copyOf(message, at));
                    byte[] bytes = (isFixed ? out.i32(count) : out.varint(count))
                            .raw(tail)
                            .toBytes();
                    readDamaged(bytes, bytes.length); // links what is called for the first time
                    assertThat(allocatedToRead(bytes))
                            .as("%s, %d elements at %d", codec, count, at)
                            .isLessThan(5L * bytes.length / 2 + EXCEPTION_BYTES);
                }
            }
        }
    }

    private static void readDamaged(byte[] bytes, int length) {
        try {
            assertThat(read(bytes, length)).isNotNull();
        } catch (CorruptDataException refused) {
            assertThat(refused.reason()).isNotNull();
        }
    }

    @Test
    void when_theTypeIsUnknownOrTheFormatNewer_then_thatIsWhatTheReaderSays() {
        WireWriter unknown = WireWriter.encoding();
        unknown.varint(9_999).varint(1);
        WireWriter newer = WireWriter.encoding();
        newer.varint(CODECS.all().get(0).type()).varint(99);
        assertThat(reason(unknown.toBytes())).isEqualTo(Reason.UNKNOWN_TYPE);
        assertThat(reason(newer.toBytes())).isEqualTo(Reason.FUTURE_VERSION);
    }

    private static Reason reason(byte[] bytes) {
        try {
            throw new AssertionError("read as " + read(bytes, bytes.length));
        } catch (CorruptDataException refused) {
            return refused.reason();
        }
    }
}
