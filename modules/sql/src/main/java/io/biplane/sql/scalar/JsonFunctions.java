package io.biplane.sql.scalar;

import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.json.JsonOperators;
import io.biplane.sql.types.json.JsonOperators.Edit;
import io.biplane.sql.types.json.JsonValues;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextStyle;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/** The functions of JSONB. JSON is another name for that type, and so each has two names. */
@NullMarked
public final class JsonFunctions {
    public static final SqlType JSONB = SqlType.of(Types.named("jsonb").orElseThrow());

    /** Takes any number of JSONB values. */
    public static final Function BUILD_ARRAY = Function.lenient(
            "jsonb_build_array", List.of(), JSONB, a -> JsonValues.array(List.of(a)));

    /** Takes texts and JSONB values in turn. */
    public static final Function BUILD_OBJECT =
            Function.lenient("jsonb_build_object", List.of(), JSONB, JsonValues::object);

    private JsonFunctions() {}

    /** {@code to_jsonb} of values of {@code kind}. */
    public static Function conversion(Kind kind) {
        Function plain = Function.strict(
                "to_jsonb",
                List.of(kind),
                JSONB,
                a -> JsonValues.of(kind, a[0], TextStyle.DEFAULT));
        return kind.isStyled()
                ? plain.inSession((a, session) -> JsonValues.of(kind, a[0], session.style()))
                : plain;
    }

    /** Those with fixed parameters. */
    static List<Function> all() {
        List<Kind> one = List.of(JSONB.kind());
        Kind texts = Types.arrayOf(Kind.STRING).orElseThrow();
        List<Kind> set = List.of(JSONB.kind(), texts, JSONB.kind(), Kind.BOOL);
        List<Function> all = new ArrayList<>();
        for (String type : List.of("json", "jsonb")) {
            all.add(Function.strict(
                    type + "_typeof", one, SqlType.STRING, a -> JsonValues.typeOf(a[0])));
            all.add(Function.strict(
                    type + "_array_length", one, SqlType.INT8, a -> JsonValues.length(a[0])));
            all.add(Function.strict(
                    type + "_pretty", one, SqlType.STRING, a -> JsonValues.pretty(a[0])));
            all.add(Function.strict(
                    type + "_strip_nulls", one, JSONB, a -> JsonValues.withoutNulls(a[0])));
            all.add(Function.strict(type + "_object", List.of(texts), JSONB, JsonValues::ofTexts));
            all.add(Function.strict(
                    type + "_object", List.of(texts, texts), JSONB, JsonValues::ofTexts));
            all.add(Function.strict(
                    type + "_remove_path",
                    set.subList(0, 2),
                    JSONB,
                    a -> JsonOperators.edit(a[0], a[1], Edit.REMOVE, a[0])));
            for (List<Kind> kinds : List.of(set.subList(0, 3), set)) {
                all.add(Function.strict(
                        type + "_set",
                        kinds,
                        JSONB,
                        a -> JsonOperators.edit(
                                a[0],
                                a[1],
                                a.length == 3 || (Boolean) a[3]
                                        ? Edit.REPLACE_OR_ADD
                                        : Edit.REPLACE,
                                a[2])));
                all.add(Function.strict(
                        type + "_insert",
                        kinds,
                        JSONB,
                        a -> JsonOperators.edit(
                                a[0],
                                a[1],
                                a.length > 3 && (Boolean) a[3]
                                        ? Edit.INSERT_AFTER
                                        : Edit.INSERT_BEFORE,
                                a[2])));
            }
        }
        return all;
    }
}
