package io.biplane.sql.change;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.operator.UniqueLookup;
import io.biplane.sql.plan.DerivedColumns;
import io.biplane.sql.scalar.EvalContext;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Keeps the values of partitioned indexes unique across regions. It collects the values that rows
 * gain, and once the writes are buffered, reads the keys of those values in all other partitions in
 * one batch. The commit verifies that the keys are still absent. State: what was collected.
 */
@NullMarked
final class UniquenessChecks {
    private record Claim(UniqueValues values, Key key, Object[] row) {
        SqlException duplicate() {
            return ChangeExecutor.duplicate(values.index(), row).toException();
        }
    }

    private final DerivedColumns derived;
    private final EvalContext eval;
    private final Consumer<Object[]> held;
    private final Map<Key, UniqueValues> byIndex = new TreeMap<>();

    /** By value. */
    private final TreeMap<Key, Claim> claims = new TreeMap<>();

    private final TreeSet<Key> knownFree = new TreeSet<>();
    private List<Integer> random = List.of();

    /** @param held is given each row that is kept in memory */
    UniquenessChecks(DerivedColumns derived, EvalContext eval, Consumer<Object[]> held) {
        this.derived = derived;
        this.eval = eval;
        this.held = held;
    }

    /** New rows have random UUIDs in these columns, which need no check. */
    void trust(List<Integer> ordinals) {
        random = ordinals;
    }

    /** How the values of a new row are looked for. */
    UniqueValues ofNewRows(StoredIndex index) {
        return IntStream.range(index.firstDeclared(), index.keyLength())
                        .anyMatch(i -> random.contains(index.keyOrdinal(i)))
                ? UniqueValues.exact(index)
                : values(index);
    }

    private UniqueValues values(StoredIndex index) {
        return byIndex.computeIfAbsent(index.prefix(), _ -> UniqueValues.of(index, derived, eval));
    }

    /** The statement has searched all partitions for these values, and found only some. */
    void searched(Collection<Key> values, Set<Key> found) {
        values.stream().filter(value -> !found.contains(value)).forEach(knownFree::add);
    }

    /**
     * {@code row} gets an entry; 23505 if another row of the statement has gained its value.
     *
     * @param isNew whether the statement inserts the row
     * @param old the row, if it is sure to have had an entry
     */
    void add(StoredIndex index, boolean isNew, Optional<Object[]> old, Object[] row) {
        if (!index.isUniqueAcrossRegions() || index.hasNullKey(row)) {
            return;
        }
        UniqueValues values = isNew ? ofNewRows(index) : values(index);
        Key key = index.key(row);
        Key value = values.at(key);
        if (values.isAnywhere() && old.map(values::of).filter(value::equals).isEmpty()) {
            Claim claim = new Claim(values, key, row);
            held.accept(row);
            if (claims.put(value, claim) != null) {
                throw claim.duplicate();
            }
        }
    }

    boolean isEmpty() {
        return claims.isEmpty();
    }

    /** Fails with 23505 if another partition has one of the values. */
    Promise<Unit> run(KvTransaction transaction) {
        if (claims.isEmpty()) {
            return Promise.done();
        }
        List<Key> absent = new ArrayList<>();
        List<UniqueLookup> unread = new ArrayList<>();
        claims.forEach((value, claim) -> {
            List<Key> others = claim.values()
                    .lookup(value)
                    .keys()
                    .filter(key -> !key.equals(claim.key()))
                    .toList();
            absent.addAll(others);
            if (!knownFree.contains(value)) {
                unread.add(new UniqueLookup(value, List.of(), others));
            }
        });
        return Async.each(
                        unread.stream()
                                .gather(Gatherers.windowFixed(LockedRows.KEYS_MAX))
                                .toList(),
                        batch -> UniqueLookup.find(
                                        batch, keys -> transaction.get(keys, RowLock.FOR_INSERT))
                                .then(this::checkNone))
                .then(_ -> transaction.holdAbsent(absent));
    }

    private void checkNone(Map<Key, ScanPage.Pair> found) {
        found.keySet().stream().map(claims::get).findFirst().ifPresent(claim -> {
            throw claim.duplicate();
        });
    }
}
