package io.biplane.sql.scalar;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.types.Kind;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Any exception but an SQL error would end the run instead of the statement. */
class BuiltinsTest {
    @Test
    void when_aFunctionGetsEdgeValues_then_itReturnsOrFailsWithAnSqlError() {
        List<String> crashes = new ArrayList<>();
        int calls = 0;
        for (String name : Builtins.names()) {
            for (Builtins.Overload overload : Builtins.overloads(name)) {
                Function.Body body = overload.function().body();
                if (body instanceof Function.Volatile) {
                    continue;
                }
                for (List<Object> arguments : combinations(overload.parameters())) {
                    calls++;
                    try {
                        body.apply(arguments.toArray());
                    } catch (SqlException refused) {
                        assertThat(refused.error().code()).as(name).isNotEqualTo("XX000");
                    } catch (RuntimeException crash) {
                        crashes.add(name + arguments + ": " + crash);
                    }
                }
            }
        }
        assertThat(calls).isGreaterThan(2_000);
        assertThat(crashes).isEmpty();
    }

    private static List<List<Object>> combinations(List<Kind> kinds) {
        if (kinds.isEmpty()) {
            return List.of(List.of());
        }
        List<List<Object>> rests = combinations(kinds.subList(1, kinds.size()));
        return texts(kinds.getFirst()).stream()
                .map(kinds.getFirst()::parse)
                .flatMap(first -> rests.stream()
                        .map(rest ->
                                Stream.concat(Stream.of(first), rest.stream()).toList()))
                .toList();
    }

    private static List<String> texts(Kind kind) {
        return switch (kind.sqlName()) {
            case "int8" ->
                List.of("0", "1", "-1", "55296", "9223372036854775807", "-9223372036854775808");
            case "float8" -> List.of("0", "1", "-1.5", "1e308", "5e-324", "NaN", "-Infinity");
            case "decimal" -> List.of("0", "1", "-1.5", "1e400", "1e-400", "NaN", "Infinity");
            case "string" -> List.of("", "😀", "[\\", "%Y%", "day");
            case "string[]" -> List.of("{}", "{0}", "{a,NULL}", "{9999999999,a}");
            case "jsonb" -> List.of("null", "[]", "[[1]]", "{\"a\": {}}");
            case "inet" -> List.of("0.0.0.0/0", "::1");
            case "timestamp", "timestamptz" ->
                List.of("epoch", "0011-02-03 BC", "infinity", "-infinity");
            case "bool" -> List.of("true", "false");
            default -> List.of();
        };
    }
}
