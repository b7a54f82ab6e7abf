package io.biplane.testbed.strike;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** What one run did on the wire and left in its tables. */
public final class Observation {
    /** In the order in which they began. */
    final List<Transaction> transactions;

    final List<Chance> chances;
    final Optional<Hit> hit;

    /** The transactions that were open and unused at the end. */
    final List<Transaction> leftOpen;

    /** By their full names. */
    final SortedMap<String, TableRows> tables;

    /**
     * A moment at which a fault could have struck.
     *
     * @param key the transaction's {@link Transaction#key} then
     * @param earlier how many chances before it had the same strike and key
     */
    record Chance(Strike strike, String key, int earlier, Transaction transaction) {}

    /**
     * The fault of a run.
     *
     * @param order the {@link Sent#order} of the first statement after it
     */
    record Hit(Transaction transaction, int order, long atNanos) {}

    Observation(
            List<Transaction> transactions,
            List<Chance> chances,
            Optional<Hit> hit,
            List<Transaction> leftOpen,
            SortedMap<String, TableRows> tables) {
        this.transactions = List.copyOf(transactions);
        this.chances = List.copyOf(chances);
        this.hit = hit;
        this.leftOpen = leftOpen;
        this.tables = tables;
    }

    Stream<Sent> statements() {
        return transactions.stream().flatMap(transaction -> transaction.statements().stream());
    }
}
