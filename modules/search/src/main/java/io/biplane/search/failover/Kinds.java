package io.biplane.search.failover;

import io.biplane.search.process.CommandFailure;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Words for {@code --only}: every way to fail, then every way to go. */
public final class Kinds implements Iterable<String> {
    /** All words, in the order of the tables. */
    public static List<String> all() {
        return Stream.<Enum<?>>concat(
                        Arrays.stream(Failure.values()), Arrays.stream(Departure.values()))
                .map(Kinds::word)
                .toList();
    }

    private static String word(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /**
     * The kinds that are meant, in the order given.
     *
     * @param kinds all of one table
     * @throws CommandFailure when a word is no kind of either
     */
    public static <E extends Enum<E>> List<E> among(E[] kinds, List<String> words) {
        List<String> known = all();
        if (words.isEmpty()) {
            throw CommandFailure.usage(
                    "--only names no kind; there are " + String.join(", ", known));
        }
        for (String word : words) {
            if (!known.contains(word.toLowerCase(Locale.ROOT))) {
                throw CommandFailure.usage(
                        "--only " + word + " is no kind; there are " + String.join(", ", known));
            }
        }
        return words.stream()
                .flatMap(word ->
                        Arrays.stream(kinds).filter(kind -> word(kind).equalsIgnoreCase(word)))
                .distinct()
                .toList();
    }

    @Override
    public Iterator<String> iterator() {
        return all().iterator();
    }
}
