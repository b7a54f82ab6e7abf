package io.biplane.sql.pgcatalog;

import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.enums.EnumType;

import java.util.Collection;
import java.util.Collections;
import java.util.TreeMap;

/**
 * What PostgreSQL's {@code pg_type} has about a type that matters to nobody here: from
 * {@code types.txt}, in the order of its columns.
 */
final class TypeFacts {
    private static final TreeMap<Long, TypeFacts> BY_OID = new TreeMap<>();

    static {
        for (String line : CatalogTables.lines("types.txt")) {
            TypeFacts facts = new TypeFacts(line.split(" "), CatalogTables.CATALOG_SCHEMA);
            BY_OID.put(facts.oid(), facts);
        }
    }

    /** How many {@link #function functions} a type has. */
    static final int FUNCTIONS = 6;

    /** Source: PostgreSQL's {@code VARHDRSZ}. */
    private static final int MODIFIER_OFFSET = 4;

    private final String[] words;

    private final String schema;

    private TypeFacts(String[] words, String schema) {
        this.words = words;
        this.schema = schema;
    }

    static Collection<TypeFacts> all() {
        return Collections.unmodifiableCollection(BY_OID.values());
    }

    static TypeFacts of(Kind kind) {
        return EnumType.within(kind)
                .map(defined -> ofEnum(kind, defined))
                .orElseGet(() -> BY_OID.get((long) kind.oid()));
    }

    /** @param kind the enum, or an array of it */
    private static TypeFacts ofEnum(Kind kind, EnumType defined) {
        boolean isArray = kind.element().isPresent();
        String rest = isArray
                ? " -1 f A f " + defined.kind().oid()
                        + " 0 array_in/750 array_out/751 array_recv/2400 array_send/2401 -/0 -/0 i x"
                : " 4 t E f 0 " + kind.arrayOid()
                        + " enum_in/3506 enum_out/3507 enum_recv/3532 enum_send/3533 -/0 -/0 i p";
        String[] words = (kind.oid() + " name" + rest + " 0 - - - - -").split(" ");
        words[1] = (isArray ? "_" : "") + defined.name();
        return new TypeFacts(words, defined.schema());
    }

    String schema() {
        return schema;
    }

    long oid() {
        return number(0);
    }

    String name() {
        return words[1];
    }

    /** {@code typlen} and {@code attlen}. */
    long length() {
        return number(2);
    }

    boolean isByValue() {
        return words[3].equals("t");
    }

    String category() {
        return words[4];
    }

    /** Whether no column can be of it. */
    boolean isPseudo() {
        return category().equals("X") || category().equals("P");
    }

    boolean isPreferred() {
        return words[5].equals("t");
    }

    long element() {
        return number(6);
    }

    long array() {
        return number(7);
    }

    /**
     * Reading, writing, receiving, sending, reading and writing of modifiers: 0 to 5. A name and an
     * id.
     */
    String[] function(int number) {
        return words[8 + number].split("/");
    }

    long functionOid(int number) {
        return Long.parseLong(function(number)[1]);
    }

    String alignment() {
        return words[14];
    }

    String storage() {
        return words[15];
    }

    long collation() {
        return number(16);
    }

    /** Most bytes of a text without a width; NULL for what is none. */
    Object textBytes() {
        return optional(17);
    }

    /**
     * Most characters of a text. Here and below {@code modifier} is a column's {@code atttypmod}.
     */
    Object characters(int modifier) {
        return textBytes() != Null.NULL && modifier >= 0
                ? (Object) (long) (modifier - MODIFIER_OFFSET)
                : Null.NULL;
    }

    /** Digits of a number, to {@link #radix}; NULL for as many as there are. */
    Object precision(int modifier) {
        return radix().equals(10L) && modifier >= 0
                ? (Object) (long) ((modifier - MODIFIER_OFFSET) >> Short.SIZE)
                : optional(18);
    }

    Object radix() {
        return optional(19);
    }

    /** Digits behind the point. */
    Object scale(int modifier) {
        return radix().equals(10L) && modifier >= 0
                ? (Object) ((modifier - MODIFIER_OFFSET) & 0xFFFFL)
                : optional(20);
    }

    /** Digits of a second. */
    Object timePrecision(int modifier) {
        return optional(21) != Null.NULL && modifier >= 0
                ? (Object) (modifier & 0xFFFFL)
                : optional(21);
    }

    private Object optional(int word) {
        return words[word].equals("-") ? Null.NULL : number(word);
    }

    private long number(int word) {
        return Long.parseLong(words[word]);
    }
}
