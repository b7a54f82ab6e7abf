package io.biplane.cli.check;

import io.biplane.checker.history.Event;
import io.biplane.checker.history.HistoryFormatException;
import io.biplane.checker.history.Operation;
import io.biplane.scenario.language.schema.Suggestion;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reads a history from a file or a stream, one line at a time. */
public final class HistoryInput {
    /** The target that means standard input. */
    private static final Path STANDARD_INPUT = Path.of("-");

    private final InputStream standardInput;

    /** Reads {@code -} from this stream. */
    public HistoryInput(InputStream standardInput) {
        this.standardInput = standardInput;
    }

    /**
     * Which part of what is there makes the history.
     *
     * @param load empty: all loads
     * @param names of operations; empty: all
     */
    record Selection(Optional<String> load, List<String> names) {
        boolean has(Event event) {
            return load.map(event.context().load()::equals).orElse(true)
                    && (names.isEmpty() || names.contains(event.f()));
        }
    }

    /** Whether a target is standard input. */
    public static boolean isStandardInput(Path target) {
        return target.equals(STANDARD_INPUT);
    }

    /**
     * The operations of a history.
     *
     * @throws HistoryFormatException if it is none; the message has the line and the reason
     */
    public List<Operation> read(Path source, CheckFlags flags)
            throws IOException, HistoryFormatException {
        Selection selection = flags.selection();
        boolean isStandardInput = isStandardInput(source);
        InputStream bytes = isStandardInput ? standardInput : Files.newInputStream(source);
        // A decoder of its own says what is no text instead of replacing it.
        try (Reader reader = new InputStreamReader(bytes, StandardCharsets.UTF_8.newDecoder())) {
            Seen seen = new Seen(selection);
            List<Operation> history = flags.format(source)
                    .read(reader, seen, flags.maxOffsetNanos(), flags.needsTimes());
            seen.check();
            return history;
        }
    }

    /** Selects events, and notes what would let a history pass for want of something. */
    private static final class Seen implements Predicate<Event> {
        private final Selection selection;
        private final Set<String> names = new TreeSet<>();
        private final Set<String> loads = new TreeSet<>();

        Seen(Selection selection) {
            this.selection = selection;
        }

        @Override
        public boolean test(Event event) {
            if (!selection.names().isEmpty()) {
                names.add(event.f());
            }
            if (selection.load().isPresent()) {
                loads.add(event.context().load());
            }

            return selection.has(event);
        }

        void check() {
            selection.load().ifPresent(load -> require("--load", load, loads));
            // Of several kinds of operations a history may lack one; one that is nearly there is
            // misspelt.
            boolean hasNone = selection.names().stream().noneMatch(names::contains);
            List<String> others = names.stream()
                    .filter(name -> !selection.names().contains(name))
                    .toList();
            selection.names().stream()
                    .filter(name -> hasNone || !Suggestion.hint(name, others).isEmpty())
                    .forEach(name -> require("--only", name, names));
        }

        private static void require(String flag, String name, Set<String> seen) {
            if (!seen.contains(name)) {
                List<String> known = seen.stream().filter(one -> !one.isEmpty()).toList();
                throw new BadFlag(
                        flag + ": the history has no '" + name + "'" + Suggestion.hint(name, known)
                                + (known.isEmpty() ? "" : "; it has " + String.join(", ", known)));
            }
        }
    }
}
