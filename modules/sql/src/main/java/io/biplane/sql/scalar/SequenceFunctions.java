package io.biplane.sql.scalar;

import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/**
 * The signatures of {@code nextval}, {@code currval}, {@code lastval} and {@code setval}. The
 * session runs them, and takes the sequence by its name.
 */
@NullMarked
public final class SequenceFunctions {
    public static final List<String> NAMES = List.of("currval", "lastval", "nextval", "setval");

    private SequenceFunctions() {}

    /** Those that take a text come first, because a REGCLASS costs a read of the catalog. */
    static List<Function> all() {
        List<Function> all = new ArrayList<>(List.of(function("lastval")));
        for (Kind name : List.of(Kind.STRING, Types.named("regclass").orElseThrow())) {
            all.add(function("nextval", name));
            all.add(function("currval", name));
            all.add(function("setval", name, Kind.INT8));
            all.add(function("setval", name, Kind.INT8, Kind.BOOL));
        }
        return all;
    }

    private static Function function(String name, Kind... kinds) {
        Function.Volatile body = (arguments, session) -> {
            if (kinds.length > 0) {
                arguments[0] = kinds[0].format(arguments[0], session.style());
            }
            return session.call(name, arguments);
        };
        return Function.strict(name, List.of(kinds), SqlType.INT8, body);
    }
}
