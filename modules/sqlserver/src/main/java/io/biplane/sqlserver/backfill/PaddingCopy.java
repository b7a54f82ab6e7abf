package io.biplane.sqlserver.backfill;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.kv.api.KeyVersion;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.Partition;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.ScanPage;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes a new index's padding from that of the primary index. Several pairs become one, so that a
 * narrow index costs few writes. State: what was read and is in no pair yet.
 */
final class PaddingCopy {
    private final StoredIndex primary;
    private final StoredIndex index;
    private final double relativeSize;

    private @Nullable Key first;
    private double bytes;

    private PaddingCopy(StoredIndex primary, StoredIndex index, double relativeSize) {
        this.primary = primary;
        this.index = index;
        this.relativeSize = relativeSize;
    }

    /** One for each index that is being built, given the sizes of all secondary indexes. */
    static List<PaddingCopy> of(StoredTable table, List<Double> relativeSizes) {
        return IntStream.range(0, relativeSizes.size())
                .filter(i -> table.descriptor().indexes().get(i).state() == ElementState.WRITE_ONLY
                        && relativeSizes.get(i) > 0)
                .mapToObj(i -> new PaddingCopy(
                        table.primary(), table.secondary().get(i), relativeSizes.get(i)))
                .toList();
    }

    /** Padding stays in its region. If it has none, its groups take the partitions in turn. */
    Key target(Key source) {
        List<Partition> partitions = index.partitions();
        int group = Padding.group(source);
        Optional<String> region = primary.partitions().stream()
                .filter(partition -> source.startsWith(partition.prefix()))
                .map(partition -> partition.region().label())
                .findFirst();
        Key anchor = partitions.isEmpty()
                ? index.prefix()
                : partitions.stream()
                        .filter(partition -> partition.isIn(region))
                        .findFirst()
                        .orElse(partitions.get(group % partitions.size()))
                        .prefix();
        return Padding.key(anchor, group, Padding.number(source));
    }

    /** Takes a pair of the primary index, and returns a pair to write if one is full. */
    Optional<ScanPage.Pair> add(KeyVersion padding) {
        double more = relativeSize * DeclaredLength.of(padding.value().orElseThrow());
        Optional<ScanPage.Pair> full =
                bytes + more > DeclaredLength.BYTES_MAX ? flush() : Optional.empty();
        first = first == null ? padding.key() : first;
        bytes += more;
        return full;
    }

    Optional<ScanPage.Pair> flush() {
        int length =
                Math.clamp((long) bytes, DeclaredLength.FILLER_BYTES, DeclaredLength.BYTES_MAX);
        Optional<ScanPage.Pair> pair = Optional.ofNullable(first)
                .map(key -> new ScanPage.Pair(
                        target(key),
                        DeclaredLength.preloadedFiller(length)
                                .getBytes(StandardCharsets.US_ASCII)));
        first = null;
        bytes = 0;
        return pair;
    }
}
