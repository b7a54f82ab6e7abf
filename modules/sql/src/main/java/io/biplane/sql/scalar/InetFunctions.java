package io.biplane.sql.scalar;

import io.biplane.sql.types.Inet;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.BiPredicate;

/** The parts of an INET. Source: CockroachDB docs, "Functions and Operators". */
@NullMarked
final class InetFunctions {
    private static final Kind INET = Types.named("inet").orElseThrow();

    private InetFunctions() {}

    static List<Function> all() {
        return List.of(
                part("abbrev", Kind.STRING, Inet::toString),
                part("text", Kind.STRING, INET::toText),
                part("host", Kind.STRING, Inet::host),
                part("family", Kind.INT8, inet -> inet.bits() == Integer.SIZE ? 4L : 6L),
                part("masklen", Kind.INT8, inet -> (long) inet.prefix()),
                part("netmask", INET, inet -> inet.mask(true)),
                part("hostmask", INET, inet -> inet.mask(false)),
                part("broadcast", INET, Inet::broadcast),
                Function.strict(
                        "set_masklen",
                        List.of(INET, Kind.INT8),
                        SqlType.of(INET),
                        a -> ((Inet) a[0]).withPrefix((Long) a[1])),
                test("inet_same_family", (a, b) -> a.bits() == b.bits()),
                test("inet_contains_or_equals", Inet::contains),
                test("inet_contained_by_or_equals", (a, b) -> b.contains(a)));
    }

    private static Function part(
            String name, Kind result, java.util.function.Function<Inet, Object> body) {
        return Function.strict(
                name, List.of(INET), SqlType.of(result), a -> body.apply((Inet) a[0]));
    }

    private static Function test(String name, BiPredicate<Inet, Inet> body) {
        return Function.strict(
                name, List.of(INET, INET), SqlType.BOOL, a -> body.test((Inet) a[0], (Inet) a[1]));
    }
}
