package io.biplane.sql.operator;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.plan.PlanNode;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Merges the partitions of an index in the order of the key columns after the region. It reads them
 * side by side. State: the rows of each that are read and not yet passed on.
 */
@NullMarked
final class PartitionMerge implements Operator {
    private record Entry(Key value, Object[] row) {}

    private final class Input {
        private final Operator rows;
        private final ArrayDeque<Entry> read = new ArrayDeque<>();
        private boolean isExhausted;

        Input(Operator rows) {
            this.rows = rows;
        }

        boolean needsRows() {
            return read.isEmpty() && !isExhausted;
        }

        Promise<?> fill() {
            return rows.next().then(batch -> {
                isExhausted = batch.isLast();
                batch.rows()
                        .forEach(row -> read.add(
                                new Entry(UniqueLookup.valueOf(index, index.key(row)), row)));
            });
        }
    }

    private final StoredIndex index;
    private final Comparator<Key> order;
    private final List<Input> inputs;

    PartitionMerge(PlanNode.Scan scan, List<Operator> partitions) {
        this.index = scan.index();
        this.order = order(scan);
        this.inputs = partitions.stream().map(Input::new).toList();
    }

    static Comparator<Key> order(PlanNode.Scan scan) {
        return scan.isReverse() ? Comparator.reverseOrder() : Comparator.naturalOrder();
    }

    @Override
    public Promise<RowBatch> next() {
        List<Promise<?>> reads = inputs.stream()
                .filter(Input::needsRows)
                .<Promise<?>>map(Input::fill)
                .toList();
        reads.forEach(read -> read.ignoreFailure("the first failure ends the scan"));
        return Async.each(reads, read -> read).map(_ -> merged());
    }

    /** The rows that no unread one can precede. */
    private RowBatch merged() {
        List<Object[]> rows = new ArrayList<>();
        while (inputs.stream().noneMatch(Input::needsRows)) {
            Optional<Input> first = inputs.stream()
                    .filter(input -> !input.read.isEmpty())
                    .min(Comparator.comparing(input -> input.read.element().value(), order));
            if (first.isEmpty()) {
                return new RowBatch(rows, true);
            }
            rows.add(first.get().read.remove().row());
        }
        return new RowBatch(rows, false);
    }
}
