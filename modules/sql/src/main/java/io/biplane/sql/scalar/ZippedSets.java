package io.biplane.sql.scalar;

import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The set functions of one select list, which advance together. One that has ended gives NULL until
 * all have. Source: PostgreSQL 15 manual §38.5.9.
 */
@NullMarked
public record ZippedSets(List<SetFunction> parts) implements SetFunction.Body {
    /** One function that takes the arguments of all {@code parts}, and has a column for each. */
    public static SetFunction of(List<SetFunction> parts) {
        return parts.size() == 1
                ? parts.getFirst()
                : new SetFunction(
                        parts.stream()
                                .map(part ->
                                        part.name() + "/" + part.parameters().size())
                                .collect(Collectors.joining(", ", "[", "]")),
                        parts.stream()
                                .flatMap(part -> part.parameters().stream())
                                .toList(),
                        parts.stream().map(part -> part.columns().getFirst()).toList(),
                        List.of(),
                        new ZippedSets(List.copyOf(parts)));
    }

    @Override
    public Iterator<Object[]> rows(Object[] arguments, ZoneId zone) {
        List<Iterator<Object[]>> calls = new ArrayList<>();
        int next = 0;
        for (SetFunction part : parts) {
            int end = next + part.parameters().size();
            calls.add(part.rows(Arrays.copyOfRange(arguments, next, end), zone));
            next = end;
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return calls.stream().anyMatch(Iterator::hasNext);
            }

            @Override
            public Object[] next() {
                return calls.stream()
                        .map(call -> call.hasNext() ? call.next()[0] : Null.NULL)
                        .toArray();
            }
        };
    }
}
