package io.biplane.testbed.strike;

import io.biplane.testbed.tap.LoggedStatement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The statements of a connection between two moments at which it had no transaction. */
final class Transaction {
    private final long connection;
    private final List<Sent> statements = new ArrayList<>();

    /** The first statement of each shape. */
    private final SequencedMap<String, Sent> shapes = new LinkedHashMap<>();

    private LoggedStatement last;
    private List<String> tables = List.of();
    private boolean changesSchema;

    Transaction(long connection, LoggedStatement first) {
        this.connection = connection;
        this.last = first;
    }

    /** Takes each statement, also one on the session or the transaction. */
    void follow(LoggedStatement statement) {
        last = statement;
        changesSchema |= statement.isSchemaChange();
    }

    void add(Sent sent) {
        statements.add(sent);
        shapes.putIfAbsent(sent.shape(), sent);
    }

    void committed(List<String> written) {
        tables = written;
    }

    long connection() {
        return connection;
    }

    /** Its queries and writes. */
    List<Sent> statements() {
        return statements;
    }

    /** The first of each shape among those. */
    Collection<Sent> distinct() {
        return shapes.values();
    }

    boolean has(String shape) {
        return shapes.containsKey(shape);
    }

    LoggedStatement last() {
        return last;
    }

    /** Those to which it has committed writes. */
    List<String> tables() {
        return tables;
    }

    /** The shapes of its statements so far. Equal for all occurrences of a site. */
    String key() {
        return String.join("\n", shapes.keySet());
    }

    /** The shapes of its writes. A retry has the same, even if it reads something else first. */
    Set<String> writes() {
        return distinct().stream()
                .filter(sent -> sent.statement().isWrite())
                .map(Sent::shape)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    boolean isOfSite() {
        return !tables.isEmpty()
                && !changesSchema
                && !shapes.isEmpty()
                && tables.stream().noneMatch(StrikeRules::isOfMigrationTool);
    }

    /** Whether it has committed, with or without writes. */
    boolean hasSucceeded() {
        return !tables.isEmpty()
                || last.endsTransaction()
                        && last.state() == LoggedStatement.State.SUCCEEDED
                        && !last.hasRolledBack();
    }
}
