package io.biplane.sql.operator;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.Partition;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.plan.PlanNode;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Reads several partitions of an index: first that of the gateway's region, and then the others
 * side by side. So a query that the first one satisfies stays in its region, and any other waits
 * for the farthest. State: the partitions that have rows left.
 */
@NullMarked
final class PartitionScan implements Operator {
    private final List<Operator> near = new ArrayList<>();
    private final List<Operator> far = new ArrayList<>();

    private PartitionScan() {}

    static Operator of(PlanNode.Scan scan, ExecContext context) {
        StoredIndex index = scan.index();
        Optional<String> gateway = context.eval().session().gatewayRegion();
        boolean isPoints = scan.constraint().isPoints(index.keyLength());
        TreeSet<Key> keys =
                isPoints ? Spans.prefixes(index, scan.constraint(), context) : new TreeSet<>();
        if (isPoints && index.isUniqueAcrossRegions()) {
            return unique(scan, keys, gateway, context);
        }
        List<Span> spans = isPoints ? List.of() : Spans.spans(index, scan.constraint(), context);
        PartitionScan all = new PartitionScan();
        for (Partition partition : index.partitions()) {
            Span whole = partition.span();
            (partition.isIn(gateway) ? all.near : all.far)
                    .add(new ScanOperator(
                            scan,
                            keys.subSet(whole.start(), whole.end()),
                            spans.stream()
                                    .filter(whole::overlaps)
                                    .map(whole::intersection)
                                    .toList(),
                            context));
        }
        return scan.isMerged()
                ? new PartitionMerge(
                        scan, Stream.concat(all.near.stream(), all.far.stream()).toList())
                : all;
    }

    /** A value that the gateway's partition has is not looked for in the others. */
    private static Operator unique(
            PlanNode.Scan scan, TreeSet<Key> keys, Optional<String> gateway, ExecContext context) {
        StoredIndex index = scan.index();
        Comparator<Key> order = PartitionMerge.order(scan);
        TreeMap<Key, List<Key>> byValue = new TreeMap<>(order);
        keys.forEach(key -> byValue.computeIfAbsent(
                        UniqueLookup.valueOf(index, key), _ -> new ArrayList<>())
                .add(key));
        Iterator<List<UniqueLookup>> batches = byValue.values().stream()
                .map(places -> UniqueLookup.among(index, places, gateway))
                .gather(Gatherers.windowFixed(
                        Math.min(ScanOperator.KEYS_MAX, context.resources().batchRows())))
                .toList()
                .iterator();
        return () -> UniqueLookup.find(
                        batches.hasNext() ? batches.next() : List.of(),
                        wanted -> ScanOperator.get(wanted, context))
                .map(found -> new RowBatch(
                        found.entrySet().stream()
                                .sorted(Map.Entry.comparingByKey(order))
                                .map(Map.Entry::getValue)
                                .map(pair -> index.row(pair.key(), pair.value()))
                                .toList(),
                        !batches.hasNext()));
    }

    @Override
    public Promise<RowBatch> next() {
        List<Operator> open = near.isEmpty() ? far : near;
        List<Object[]> rows = new ArrayList<>();
        List<Promise<RowBatch>> reads = List.copyOf(open).stream()
                .map(partition -> partition.next().then(batch -> {
                    if (batch.isLast()) {
                        open.remove(partition);
                    }
                }))
                .toList();
        reads.forEach(read -> read.ignoreFailure("the first failure ends the scan"));
        return Async.each(reads, read -> read.then(batch -> rows.addAll(batch.rows())))
                .map(_ -> new RowBatch(rows, near.isEmpty() && far.isEmpty()));
    }
}
