package io.biplane.search.shrink;

import io.biplane.kernel.trace.StateChange;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Which changes of state are told of a failed run, and how. */
public final class NotableChange {
    /** What every run is full of, and faults, which are told as steps. */
    private static final List<String> LEFT_OUT =
            List.of("fault.", "kv.", "lock.", "plan.", "session.", "setting.", "txn.staged");

    private NotableChange() {}

    static boolean isTold(String kind) {
        return LEFT_OUT.stream().noneMatch(kind::startsWith);
    }

    /** Its kind and fields, as {@code lease.expired range=r7}; empty for one that is left out. */
    public static Optional<String> text(StateChange change) {
        if (!isTold(change.kind())) {
            return Optional.empty();
        }
        return Optional.of(change.kind()
                + change.fields().stream()
                        .map(field -> " " + field.name() + "=" + field.value())
                        .collect(Collectors.joining()));
    }
}
