package io.biplane.sql.session;

import io.biplane.sql.error.Unsupported;
import io.biplane.sql.scalar.SequenceFunctions;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What a session knows of sequences: its latest values, and the statement that calls them now. */
@NullMarked
final class SessionSequences {
    /**
     * The results of {@code currval} by sequence id, and the id for {@code lastval}; 0 for none.
     */
    static final class Latest {
        final TreeMap<Long, Long> values = new TreeMap<>();
        long lastId;

        Latest copy() {
            Latest copy = new Latest();
            copy.values.putAll(values);
            copy.lastId = lastId;
            return copy;
        }
    }

    private Latest latest = new Latest();
    private Optional<Running> running = Optional.empty();

    private record Running(Object run, SequenceCalls calls) {}

    Latest latest() {
        return latest;
    }

    void remember(Latest next) {
        latest = next;
    }

    /** DISCARD SEQUENCES. */
    void discard() {
        latest = new Latest();
    }

    /** A statement begins. */
    void begin() {
        running = Optional.empty();
    }

    /** The calls of {@code run}, which is told from others by its identity. */
    SequenceCalls of(Object run, Supplier<SequenceCalls> create) {
        if (running.isEmpty() || running.get().run() != run) {
            running = Optional.of(new Running(run, create.get()));
        }
        return running.get().calls();
    }

    /** The result of one of {@link SequenceFunctions}. */
    Object call(String function, Object[] arguments) {
        return running.orElseThrow(
                        () -> Unsupported.SEQUENCE_HERE.at(0, function).toException())
                .calls()
                .call(function, arguments);
    }

    /** The session ends. */
    void close() {
        running.ifPresent(some -> some.calls().abandon());
    }
}
