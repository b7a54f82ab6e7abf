package io.biplane.sql.types.array;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Arrays of one kind, numbered from 1. */
public final class ArrayKind extends ElementsKind {
    private final Kind kind;

    public ArrayKind(Kind element) {
        super(
                new Entry(element.sqlName() + "[]", element.arrayOid(), 0, Category.ARRAY),
                element,
                1);
        this.kind = element;
    }

    @Override
    public String standardName() {
        return kind.standardName() + "[]";
    }

    /** {@code {1,NULL,"a b"}}. Source: PostgreSQL 15 manual §8.15.2. */
    @Override
    public Object parse(String text) {
        return parse(text, kind::parse);
    }

    @Override
    public Object parse(String text, TextStyle style) {
        return parse(text, item -> kind.parse(item, style));
    }

    private static Object parse(String text, Function<String, Object> element) {
        String form = text.strip();
        if (!form.startsWith("{")) {
            throw malformed(text);
        }
        List<Object> elements = new ArrayList<>();
        int at = skipBlanks(form, 1);
        while (at < form.length() && (form.charAt(at) != '}' || !elements.isEmpty())) {
            Item item = item(form, at, text, element);
            elements.add(item.value());
            at = skipBlanks(form, item.end());
            if (at >= form.length() || form.charAt(at) == '}') {
                break;
            }
            if (form.charAt(at) != ',') {
                throw malformed(text);
            }
            at = skipBlanks(form, at + 1);
        }
        if (at != form.length() - 1) {
            throw malformed(text);
        }
        return new SqlArray(elements);
    }

    private static RuntimeException malformed(String text) {
        return DataErrors.invalidText("array", text);
    }

    private static int skipBlanks(String text, int start) {
        int at = start;
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** @param end position behind it */
    private record Item(Object value, int end) {}

    private static Item item(
            String form, int start, String text, Function<String, Object> element) {
        if (form.charAt(start) == '{') {
            throw Unsupported.ARRAY_DIMENSIONS.at(0).toException();
        }
        StringBuilder value = new StringBuilder();
        boolean isQuoted = false;
        int contentEnd = 0;
        int at = start;
        boolean isInQuotes = false;
        for (; at < form.length(); at++) {
            char c = form.charAt(at);
            if (c == '\\' && at + 1 < form.length()) {
                value.append(form.charAt(++at));
                contentEnd = value.length();
            } else if (c == '"') {
                isInQuotes = !isInQuotes;
                isQuoted = true;
                contentEnd = value.length();
            } else if (isInQuotes) {
                value.append(c);
                contentEnd = value.length();
            } else if (c == ',' || c == '}') {
                break;
            } else {
                value.append(c);
                contentEnd = Character.isWhitespace(c) ? contentEnd : value.length();
            }
        }
        value.setLength(contentEnd);
        if (isInQuotes || value.isEmpty() && !isQuoted) {
            throw malformed(text);
        }
        boolean isNull = !isQuoted && value.toString().equalsIgnoreCase("null");
        return new Item(isNull ? Null.NULL : element.apply(value.toString()), at);
    }

    @Override
    public String format(Object value) {
        return format((SqlArray) value, kind::format);
    }

    @Override
    public String standardName(int modifier) {
        return kind.standardName(modifier) + "[]";
    }

    @Override
    public boolean isStyled() {
        return kind.isStyled();
    }

    @Override
    public boolean isNamed() {
        return kind.isNamed();
    }

    @Override
    public String format(Object value, TextStyle style) {
        return format((SqlArray) value, item -> kind.format(item, style));
    }

    private static String format(SqlArray array, Function<Object, String> element) {
        StringBuilder text = new StringBuilder("{");
        for (Object item : array.elements()) {
            text.append(text.length() == 1 ? "" : ",");
            text.append(item == Null.NULL ? "NULL" : quoted(element.apply(item)));
        }
        return text.append('}').toString();
    }

    private static String quoted(String text) {
        boolean isPlain = !text.isEmpty()
                && !text.toLowerCase(Locale.ROOT).equals("null")
                && text.chars().noneMatch(c -> "{},\"\\".indexOf(c) >= 0 || isBlank(c));
        return isPlain ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static boolean isBlank(int c) {
        return c == ' ' || c >= '\t' && c <= '\r';
    }

    @Override
    public String describe(int width, int scale) {
        return kind.describe(width, scale) + "[]";
    }

    @Override
    public int modifier(int width, int scale) {
        return kind.modifier(width, scale);
    }

    /** The width is that of the elements. */
    @Override
    public Optional<SqlType> withModifiers(List<Integer> modifiers) {
        return kind.withModifiers(modifiers)
                .map(type -> new SqlType(this, type.width(), type.scale()));
    }

    @Override
    public boolean isFitted(SqlType type) {
        return kind.isFitted(new SqlType(kind, type.width(), type.scale()));
    }

    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        SqlType each = new SqlType(kind, type.width(), type.scale());
        if (!kind.isFitted(each)) {
            return value;
        }
        List<Object> fitted = new ArrayList<>();
        for (Object item : ((SqlArray) value).elements()) {
            fitted.add(item == Null.NULL ? item : kind.fit(item, each, isAssignment));
        }
        return new SqlArray(fitted);
    }

    @Override
    public List<OperatorSignature> operators() {
        return List.of(
                OperatorSignature.infix(
                        "&&", this, this, BOOL, (a, b) -> elements(b).stream().anyMatch(within(a))),
                OperatorSignature.infix(
                        "@>", this, this, BOOL, (a, b) -> elements(b).stream().allMatch(within(a))),
                OperatorSignature.infix(
                        "<@", this, this, BOOL, (a, b) -> elements(a).stream().allMatch(within(b))),
                OperatorSignature.lenient("||", this, this, this, ArrayKind::concatenated),
                OperatorSignature.lenient(
                        "||", this, kind, this, (a, b) -> joined(elements(a), List.of(b))),
                OperatorSignature.lenient(
                        "||", kind, this, this, (a, b) -> joined(List.of(a), elements(b))));
    }

    /** Whether a value equals an element of {@code array}; NULL equals none. */
    private Predicate<Object> within(Object array) {
        TreeSet<Object> known = new TreeSet<>(kind::compare);
        elements(array).stream().filter(value -> value != Null.NULL).forEach(known::add);
        return value -> value != Null.NULL && known.contains(value);
    }

    /** NULL adds nothing to an array, but is an element like others. Source: {@code array_cat}. */
    private static Object concatenated(Object left, Object right) {
        return left == Null.NULL && right == Null.NULL
                ? left
                : joined(elements(left), elements(right));
    }

    private static List<Object> elements(Object array) {
        return array == Null.NULL ? List.of() : ((SqlArray) array).elements();
    }

    private static SqlArray joined(List<Object> left, List<Object> right) {
        DataErrors.checkLength((long) left.size() + right.size());
        List<Object> all = new ArrayList<>(left);
        all.addAll(right);
        return new SqlArray(all);
    }
}
