package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.operator.UniqueLookup;
import io.biplane.sql.plan.DerivedColumns;
import io.biplane.sql.plan.RegionKeys;
import io.biplane.sql.scalar.EvalContext;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The values of a unique index. Each is identified by a key: that of its entry or, if any partition
 * may have it, the key that it would have in the first.
 *
 * @param isAnywhere whether a value says nothing of its region
 * @param gateway the region that is searched first
 */
@NullMarked
record UniqueValues(StoredIndex index, boolean isAnywhere, Optional<String> gateway) {
    /** For rows that have their computed columns. */
    static UniqueValues of(StoredIndex index, DerivedColumns derived, EvalContext eval) {
        return of(
                index,
                index.isUniqueAcrossRegions() && !RegionKeys.followsFromKey(index, derived),
                eval);
    }

    static UniqueValues of(StoredIndex index, boolean isAnywhere, EvalContext eval) {
        return new UniqueValues(
                index, isAnywhere, isAnywhere ? eval.session().gatewayRegion() : Optional.empty());
    }

    /** For rows whose own key is the only one to look at. */
    static UniqueValues exact(StoredIndex index) {
        return new UniqueValues(index, false, Optional.empty());
    }

    Key of(Object[] row) {
        return at(index.key(row));
    }

    /** The value of the entry at {@code key}. */
    Key at(Key key) {
        return isAnywhere ? UniqueLookup.valueOf(index, key) : key;
    }

    UniqueLookup lookup(Key value) {
        return isAnywhere ? UniqueLookup.anywhere(index, value, gateway) : UniqueLookup.at(value);
    }

    /** The entries that exist, by their value. */
    Promise<Map<Key, ScanPage.Pair>> find(
            Collection<Key> values, Function<List<Key>, Promise<List<Optional<byte[]>>>> get) {
        return UniqueLookup.find(values.stream().map(this::lookup).toList(), get);
    }
}
