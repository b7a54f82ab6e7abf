package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;

import java.util.List;
import java.util.Locale;

/** BOOL. */
final class BoolKind extends Kind {
    BoolKind() {
        super(new Entry("bool", 16, 1000, Category.BOOLEAN), Boolean.class);
    }

    @Override
    public String standardName() {
        return "boolean";
    }

    @Override
    public List<String> aliases() {
        return List.of("boolean");
    }

    /** Takes what begins one of the words, too. Source: PostgreSQL 15 manual §8.6. */
    @Override
    public Object parse(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        if (word.equals("1")
                || isStart(word, "true", 1)
                || isStart(word, "yes", 1)
                || word.equals("on")) {
            return Boolean.TRUE;
        }
        if (word.equals("0")
                || isStart(word, "false", 1)
                || isStart(word, "no", 1)
                || isStart(word, "off", 2)) {
            return Boolean.FALSE;
        }
        throw DataErrors.invalidText("bool", text);
    }

    private static boolean isStart(String word, String whole, int lengthMin) {
        return word.length() >= lengthMin && whole.startsWith(word);
    }

    @Override
    public String format(Object value) {
        return (Boolean) value ? "t" : "f";
    }

    @Override
    public String toText(Object value) {
        return value.toString();
    }

    @Override
    public byte[] toBinary(Object value) {
        return new byte[] {(byte) ((Boolean) value ? 1 : 0)};
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        if (bytes.length != 1) {
            throw DataErrors.invalidBinary("bool");
        }
        return bytes[0] == 0 ? Boolean.FALSE : Boolean.TRUE;
    }

    @Override
    public int binaryLength() {
        return 1;
    }

    @Override
    public int compare(Object left, Object right) {
        return Boolean.compare((Boolean) left, (Boolean) right);
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        writer.varint((Boolean) value ? 1 : 0);
    }

    @Override
    public Object readKey(KeyReader reader) {
        return reader.varint() == 0 ? Boolean.FALSE : Boolean.TRUE;
    }

    /** Conditions are tested by identity, so there must be no third object. */
    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        return (Boolean) value ? Boolean.TRUE : Boolean.FALSE;
    }

    @Override
    public List<AggregateSignature> aggregates() {
        return List.of(
                AggregateSignature.extreme("bool_and", this, -1),
                AggregateSignature.extreme("every", this, -1),
                AggregateSignature.extreme("bool_or", this, 1));
    }
}
