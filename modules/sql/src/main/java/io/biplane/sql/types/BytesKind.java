package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.style.TextStyle;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** BYTES. */
final class BytesKind extends Kind {
    BytesKind() {
        super(new Entry("bytes", 17, 1001, Category.USER), Bytes.class);
    }

    @Override
    public String standardName() {
        return "bytea";
    }

    @Override
    public List<String> aliases() {
        return List.of("bytea", "blob");
    }

    /** Hexadecimal digits behind {@code \x}, or text with escapes. Source: PostgreSQL §8.4. */
    @Override
    public Object parse(String text) {
        return text.startsWith("\\x") ? Bytes.fromHex(text.substring(2)) : unescaped(text);
    }

    /** Two backslashes are one; three octal digits behind one are a byte. */
    private static Bytes unescaped(String text) {
        byte[] raw = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(raw.length);
        for (int i = 0; i < raw.length; i++) {
            if (raw[i] != '\\') {
                bytes.write(raw[i]);
            } else if (i + 1 < raw.length && raw[i + 1] == '\\') {
                bytes.write('\\');
                i++; // the second backslash
            } else if (i + 3 < raw.length
                    && new String(raw, i + 1, 3, StandardCharsets.ISO_8859_1)
                            .matches("[0-3][0-7]{2}")) {
                bytes.write((raw[i + 1] - '0') << 6 | (raw[i + 2] - '0') << 3 | raw[i + 3] - '0');
                i += 3; // the digits
            } else {
                throw DataErrors.invalidText("bytes", text);
            }
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    @Override
    public boolean isStyled() {
        return true;
    }

    @Override
    public boolean isReadByStyle() {
        return false;
    }

    @Override
    public String format(Object value, TextStyle style) {
        return style.settings().isByteaEscaped() ? ((Bytes) value).escaped() : format(value);
    }

    @Override
    public byte[] toBinary(Object value) {
        return ((Bytes) value).array().clone();
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        return Bytes.wrap(bytes.clone());
    }

    @Override
    public int compare(Object left, Object right) {
        return ((Bytes) left).compareTo((Bytes) right);
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        writer.bytes(((Bytes) value).array());
    }

    @Override
    public Object readKey(KeyReader reader) {
        return Bytes.wrap(reader.bytes());
    }

    @Override
    public List<OperatorSignature> operators() {
        return List.of(OperatorSignature.infix("||", this, this, this, (a, b) -> {
            byte[] left = ((Bytes) a).array();
            byte[] right = ((Bytes) b).array();
            DataErrors.checkLength((long) left.length + right.length);
            byte[] joined = Arrays.copyOf(left, left.length + right.length);
            System.arraycopy(right, 0, joined, left.length, right.length);
            return Bytes.wrap(joined);
        }));
    }
}
