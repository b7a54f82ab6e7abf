package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;

import org.jspecify.annotations.NullMarked;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.IntBinaryOperator;

/** INET. IPv4 sorts before IPv6, then by address and by prefix length. */
@NullMarked
public final class InetKind extends Kind {
    public static final InetKind INET = new InetKind();

    /**
     * Family, prefix length, whether it is a CIDR, length. Source: PostgreSQL's {@code inet_send}.
     */
    private static final int HEADER = 4;

    private InetKind() {
        super(new Entry("inet", 869, 1041, Category.USER), Inet.class);
    }

    @Override
    public Object parse(String text) {
        return Inet.parse(text);
    }

    /** A cast shows the prefix length even of a single host. */
    @Override
    public String toText(Object value) {
        return ((Inet) value).host() + "/" + ((Inet) value).prefix();
    }

    @Override
    public Object toJava(Object value) {
        return value.toString();
    }

    @Override
    public byte[] toBinary(Object value) {
        byte[] address = ((Inet) value).address().array();
        return ByteBuffer.allocate(HEADER + address.length)
                .put(new byte[] {
                    family(address.length), (byte) ((Inet) value).prefix(), 0, (byte) address.length
                })
                .put(address)
                .array();
    }

    private static byte family(int length) {
        return (byte) (length == Inet.V4_BYTES ? 2 : 3);
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        int length = bytes.length - HEADER;
        if ((length != Inet.V4_BYTES && length != Inet.V6_BYTES)
                || bytes[0] != family(length)
                || bytes[3] != length
                || (bytes[1] & 0xFF) > length * Byte.SIZE) {
            throw DataErrors.invalidBinary("inet");
        }
        return new Inet(
                Bytes.wrap(Arrays.copyOfRange(bytes, HEADER, bytes.length)), bytes[1] & 0xFF);
    }

    @Override
    public int compare(Object left, Object right) {
        Inet a = (Inet) left;
        Inet b = (Inet) right;
        int order = a.bits() != b.bits()
                ? Integer.compare(a.bits(), b.bits())
                : a.address().compareTo(b.address());
        return order != 0 ? order : Integer.compare(a.prefix(), b.prefix());
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        byte[] address = ((Inet) value).address().array();
        writer.bytes(ByteBuffer.allocate(address.length + 2)
                .put((byte) address.length)
                .put(address)
                .put((byte) ((Inet) value).prefix())
                .array());
    }

    @Override
    public Object readKey(KeyReader reader) {
        byte[] key = reader.bytes();
        return new Inet(
                Bytes.wrap(Arrays.copyOfRange(key, 1, key.length - 1)), key[key.length - 1] & 0xFF);
    }

    @Override
    public List<OperatorSignature> operators() {
        return List.of(
                test(">>=", Inet::contains),
                test("<<=", (a, b) -> b.contains(a)),
                test(">>", (a, b) -> a.contains(b) && a.prefix() < b.prefix()),
                test("<<", (a, b) -> b.contains(a) && b.prefix() < a.prefix()),
                test("&&", (a, b) -> a.contains(b) || b.contains(a)),
                bitwise("&", (a, b) -> a & b),
                bitwise("|", (a, b) -> a | b),
                OperatorSignature.prefix(
                        "~",
                        this,
                        this,
                        (a, _) -> ((Inet) a).bitwise((Inet) a, (bits, _) -> ~bits)));
    }

    private OperatorSignature bitwise(String symbol, IntBinaryOperator operator) {
        return OperatorSignature.infix(
                symbol, this, this, this, (a, b) -> ((Inet) a).bitwise((Inet) b, operator));
    }

    private OperatorSignature test(String symbol, BiPredicate<Inet, Inet> test) {
        return OperatorSignature.infix(
                symbol, this, this, BOOL, (a, b) -> test.test((Inet) a, (Inet) b));
    }
}
