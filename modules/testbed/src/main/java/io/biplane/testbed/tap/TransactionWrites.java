package io.biplane.testbed.tap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Follows which tables the transactions of one connection write to, from the server's replies. */
final class TransactionWrites {
    /** By the open transaction, explicit or not. */
    private final SortedSet<String> written = new TreeSet<>();

    /** By the transactions that have committed since the last ReadyForQuery. */
    private final SortedSet<String> committed = new TreeSet<>();

    /** The oldest first. */
    private final List<Saved> savepoints = new ArrayList<>();

    private final Map<String, Effect> prepared = new TreeMap<>();

    /** Whether an error has come since the last ReadyForQuery. */
    private boolean hasFailed;

    private record Saved(String name, List<String> written) {}

    boolean hasWritten() {
        return !written.isEmpty();
    }

    /** The tables that the open transaction may have written to after some more statements. */
    List<String> after(List<Effect> effects) {
        SortedSet<String> tables = new TreeSet<>(written);
        effects.forEach(effect -> tables.addAll(tablesOf(effect)));
        return List.copyOf(tables);
    }

    /** For EXECUTE, the effect of the statement that it runs. */
    Effect resolved(Effect effect) {
        return effect instanceof Effect.Execute(String name)
                ? prepared.getOrDefault(name, Effect.Plain.OTHER)
                : effect;
    }

    private static List<String> tablesOf(Effect effect) {
        return effect instanceof Effect.Change change
                ? change.tables()
                : effect == Effect.Plain.SCHEMA_CHANGE ? List.of(Write.SCHEMA) : List.of();
    }

    /** A statement has succeeded with this command tag. */
    void completed(Effect effect, String tag) {
        switch (effect) {
            case Effect.Change(var tables, boolean isCounted) -> {
                if (!isCounted || !tag.endsWith(" 0")) {
                    written.addAll(tables);
                }
            }
            case Effect.Savepoint savepoint -> completed(savepoint);
            case Effect.Prepare(String name, Effect inner) -> prepared.put(name, inner);
            case Effect.Execute _ -> completed(resolved(effect), tag);
            case Effect.Plain.SCHEMA_CHANGE -> written.add(Write.SCHEMA);
            // The COMMIT of a failed transaction has the tag ROLLBACK.
            case Effect.Plain.COMMIT, Effect.Plain.ROLLBACK -> end(tag.equals("COMMIT"));
            case Effect.Plain.READ, Effect.Plain.BEGIN, Effect.Plain.OTHER -> {}
        }
    }

    private void completed(Effect.Savepoint savepoint) {
        if (savepoint.commits()) {
            end(true);
            return;
        }
        int index = savepoints.size() - 1;
        while (index >= 0 && !savepoints.get(index).name().equals(savepoint.name())) {
            index--;
        }
        switch (savepoint.action()) {
            case CREATE -> savepoints.add(new Saved(savepoint.name(), List.copyOf(written)));
            case RELEASE ->
                savepoints.subList(Math.max(0, index), savepoints.size()).clear();
            case ROLL_BACK -> {
                written.retainAll(index < 0 ? List.of() : savepoints.get(index).written());
                savepoints.subList(index + 1, savepoints.size()).clear();
            }
        }
    }

    void failed() {
        hasFailed = true;
    }

    /**
     * The server is ready for the next request.
     *
     * @param isIdle whether no transaction is open
     * @return the tables to which the last request has committed writes
     */
    List<String> ready(boolean isIdle) {
        if (isIdle) {
            end(!hasFailed);
        }
        List<String> tables = List.copyOf(committed);
        committed.clear();
        hasFailed = false;
        return tables;
    }

    private void end(boolean isCommitted) {
        if (isCommitted) {
            committed.addAll(written);
        }
        written.clear();
        savepoints.clear();
    }
}
