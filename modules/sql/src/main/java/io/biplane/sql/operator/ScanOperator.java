package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.EvalContext;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Reads a table, before its filter: whole keys in one get, spans page by page. State: what is left
 * to read. Pages grow, so that a LIMIT above a filter reads little and a full scan needs few
 * requests.
 */
final class ScanOperator implements Operator {
    private static final int PAGE_ROWS_FIRST = 64;
    private static final int PAGE_ROWS_MAX = 4_096;
    /** Keys in one get. Our choice: a request stays in the tens of kilobytes. */
    static final int KEYS_MAX = 1_000;

    /** Spans in one request. Our choice: their first pages are as many rows as the largest. */
    private static final int SPANS_MAX = PAGE_ROWS_MAX / PAGE_ROWS_FIRST;

    private final PlanNode.Scan scan;
    private final ExecContext context;
    private final ArrayDeque<Span> spans = new ArrayDeque<>();
    private final ArrayDeque<Key> keys = new ArrayDeque<>();
    private final int pageRowsMax;
    private int pageRows;

    static Operator of(PlanNode.Scan scan, ExecContext context) {
        if (context.reach() instanceof ExecContext.Only only) {
            return new ScanOperator(scan, List.of(), only.spans(), context);
        }
        if (scan.spansRegions()) {
            return PartitionScan.of(scan, context);
        }
        return scan.constraint().isPoints(scan.index().keyLength())
                ? new ScanOperator(
                        scan,
                        Spans.prefixes(scan.index(), scan.constraint(), context),
                        List.of(),
                        context)
                : new ScanOperator(
                        scan,
                        List.of(),
                        Spans.spans(scan.index(), scan.constraint(), context),
                        context);
    }

    ScanOperator(PlanNode.Scan scan, Collection<Key> keys, List<Span> spans, ExecContext context) {
        this.scan = scan;
        this.context = context;
        this.keys.addAll(keys);
        this.spans.addAll(spans);
        this.pageRowsMax = Math.min(PAGE_ROWS_MAX, context.resources().batchRows());
        this.pageRows = Math.min(
                pageRowsMax,
                scan.limit().isPresent()
                        ? limited(scan.limit().get(), context.eval())
                        : PAGE_ROWS_FIRST);
    }

    private static int limited(PlanNode.Limit limit, EvalContext eval) {
        return (int) Math.max(1, Math.min(TakeOperator.rowsNeeded(limit, eval), PAGE_ROWS_MAX));
    }

    @Override
    public Promise<RowBatch> next() {
        if (!keys.isEmpty()) {
            return nextKeys();
        }
        if (spans.isEmpty()) {
            return Promise.ready(RowBatch.END);
        }
        if (spans.size() > 1 && context.reach() instanceof ExecContext.Lookup) {
            return nextSpans();
        }
        Span span = scan.isReverse() ? spans.pollLast() : spans.pollFirst();
        int rows = pageRows;
        pageRows = Math.min(pageRowsMax, 2 * pageRows);
        Promise<ScanPage> read = context.reach() instanceof ExecContext.Locking locking
                ? context.transaction().scan(span, rows, scan.isReverse(), locking.lock())
                : context.transaction().scan(span, rows, scan.isReverse());
        return read.map(page -> batch(List.of(page)));
    }

    /** A lookup join needs no order, so it reads many spans in one request. */
    private Promise<RowBatch> nextSpans() {
        List<Span> wanted = new ArrayList<>();
        while (!spans.isEmpty() && wanted.size() < SPANS_MAX) {
            wanted.add(spans.remove());
        }
        return context.transaction().scan(wanted, pageRows).map(this::batch);
    }

    private RowBatch batch(List<ScanPage> pages) {
        List<Object[]> found = new ArrayList<>();
        for (ScanPage page : pages) {
            putBack(page.resume());
            for (ScanPage.Pair pair : page.rows()) {
                found.add(scan.index().row(pair.key(), pair.value()));
            }
        }
        return new RowBatch(found, spans.isEmpty());
    }

    private void putBack(Optional<Span> resume) {
        if (resume.isPresent()) {
            if (scan.isReverse()) {
                spans.addLast(resume.get());
            } else {
                spans.addFirst(resume.get());
            }
        }
    }

    /** Locks the rows if the scan is to. */
    static Promise<List<Optional<byte[]>>> get(List<Key> keys, ExecContext context) {
        return context.reach() instanceof ExecContext.Locking locking
                ? context.transaction().get(keys, locking.lock())
                : context.transaction().get(keys);
    }

    private Promise<RowBatch> nextKeys() {
        List<Key> wanted = new ArrayList<>();
        while (!keys.isEmpty() && wanted.size() < Math.min(KEYS_MAX, pageRowsMax)) {
            wanted.add(scan.isReverse() ? keys.pollLast() : keys.pollFirst());
        }
        return get(Collections.unmodifiableList(wanted), context).map(values -> {
            List<Object[]> found = new ArrayList<>(wanted.size());
            for (int i = 0; i < wanted.size(); i++) {
                if (values.get(i).isPresent()) {
                    found.add(scan.index().row(wanted.get(i), values.get(i).get()));
                }
            }
            return new RowBatch(found, keys.isEmpty());
        });
    }
}
