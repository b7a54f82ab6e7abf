package io.biplane.sqlserver.backfill;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KvResponse.RangeInfo;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.change.IndexSizes;
import io.biplane.sql.ddl.ChangeHost;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.rpc.JobNodes;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/**
 * One attempt at a pass over a large table. Each range's leaseholder works on it, so that its bytes
 * are read from a local disk. A node that is lost fails the attempt, and the next one continues
 * from the last checkpoint.
 */
public final class DistributedPass {
    /** A smaller table is left to the coordinator. Our choice: as for a restore. */
    private static final long LARGE_BYTES = 32L << 20;

    /** Our choice: one call reads while the others wait for their writes to replicate. */
    private static final int CALLS_PER_NODE = 3;

    /** Our choice. A checkpoint also shows whether the job may go on. */
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(5);

    /** For the zones of a new index to reach the nodes: a SQL server's poll, and a node's. */
    private static final Duration ZONE_DELAY = Duration.ofSeconds(3);

    /** Format 1 is the cursor of a pass that the coordinator runs alone. */
    private static final int CURSOR_FORMAT = 2;

    private final JobContext job;
    private final ControlContext context;
    private final ChangeHost host;
    private final ChangeHost.Pass pass;
    private final StoredTable table;
    private final Key prefix;
    private final SpanSet done = new SpanSet();

    private long bytesDone;
    private long bytesTotal;
    private long savedAtNanos;

    /** Estimated once and saved, because the sampled rows can change between attempts. */
    private List<Double> relativeSizes = List.of();

    private record Piece(Span span, boolean hasPadding) {}

    private DistributedPass(JobContext job, ChangeHost host, ChangeHost.Pass pass) {
        this.job = job;
        this.context = job.control();
        this.host = host;
        this.pass = pass;
        this.table = pass.table();
        this.prefix = table.primary().prefix();
    }

    /** Implements {@link ChangeHost#distribute}. */
    public static Promise<Boolean> run(JobContext job, ChangeHost host, ChangeHost.Pass pass) {
        DistributedPass attempt = new DistributedPass(job, host, pass);
        return job.control().ranges().infos(pass.table().primary().span()).flatMap(attempt::run);
    }

    private Promise<Boolean> run(List<RangeInfo> ranges) {
        Span all = table.primary().span();
        List<Key> padding = ranges.stream()
                .flatMap(range -> range.firstPadding().stream())
                .filter(all::contains)
                .toList();
        bytesTotal = ranges.stream().mapToLong(RangeInfo::liveBytes).sum();
        if (padding.isEmpty() && (!pass.isBackfill() || bytesTotal < LARGE_BYTES)) {
            return Promise.ready(false);
        }
        boolean isResumed = readCursor();
        TreeMap<NodeId, ArrayDeque<Piece>> queues = new TreeMap<>();
        for (RangeInfo range : ranges) {
            for (Span span : done.missing(all.intersection(range.descriptor().span()))) {
                queues.computeIfAbsent(range.leaseholder(), _ -> new ArrayDeque<>())
                        .add(new Piece(span, range.firstPadding().isPresent()));
            }
        }
        boolean needsRanges = pass.isBackfill() && !padding.isEmpty() && !isResumed;
        return (needsRanges ? prepare(padding) : Promise.done())
                .andThen(this::save)
                .andThen(() -> JobNodes.find(context, BackfillService.NAME))
                .flatMap(nodes -> Workers.forEach(
                        List.copyOf(queues.entrySet()),
                        Math.max(1, queues.size()),
                        queue -> work(nodes.on(queue.getKey()), queue.getValue())))
                .andThen(this::save)
                .map(_ -> true);
    }

    /** Gives each new index as many ranges as have padding, while they are empty. */
    private Promise<Unit> prepare(List<Key> padding) {
        return host.read(transaction ->
                        transaction.scan(table.primary().span(), IndexSizes.SAMPLE_ROWS, false))
                .flatMap(sample -> {
                    relativeSizes = IndexSizes.relative(
                            table,
                            sample.rows().stream()
                                    .map(row -> table.row(row.key(), row.value()))
                                    .toList());
                    List<Key> starts = PaddingCopy.of(table, relativeSizes).stream()
                            .flatMap(copy -> padding.stream().map(copy::target))
                            .sorted()
                            .toList();
                    return starts.isEmpty()
                            ? Promise.done()
                            : job.sleep(ZONE_DELAY)
                                    .andThen(() -> context.ranges()
                                            .spread(
                                                    starts,
                                                    context.server().clock().now()));
                });
    }

    /** A node's ranges take turns, so that all of them end at about the same time. */
    private Promise<Unit> work(JobNodes.Node node, ArrayDeque<Piece> queue) {
        return Workers.forEach(
                Collections.nCopies(CALLS_PER_NODE, queue),
                CALLS_PER_NODE,
                _ -> Async.during(() -> !queue.isEmpty(), () -> call(node, queue)));
    }

    private Promise<?> call(JobNodes.Node node, ArrayDeque<Piece> queue) {
        Piece piece = queue.remove();
        BackfillTask task = new BackfillTask(
                table.descriptor(),
                job.record().createdAtNanos(),
                piece.span(),
                pass.rowsEnd(),
                piece.hasPadding(),
                pass.isBackfill(),
                relativeSizes);
        return node.call(task.write()).map(BackfillTask.Done::read).flatMap(part -> {
            done.add(new Span(piece.span().start(), part.end()));
            bytesDone += part.bytes();
            if (piece.span().contains(part.end())) {
                queue.add(new Piece(new Span(part.end(), piece.span().end()), piece.hasPadding()));
            }
            long unsavedNanos = job.services().monotonicNanos() - savedAtNanos;
            return unsavedNanos < CHECKPOINT_INTERVAL.toNanos() ? Promise.done() : save();
        });
    }

    private Promise<Unit> save() {
        savedAtNanos = job.services().monotonicNanos();
        ByteWriter cursor = new ByteWriter(256).u8(CURSOR_FORMAT).varint(bytesDone);
        // Without the tenant's prefix, because a replicated job continues under another one.
        cursor.list(done.spans(), span -> writeKey(writeKey(cursor, span.start()), span.end()));
        cursor.list(relativeSizes, size -> cursor.i64(Double.doubleToLongBits(size)));
        double share = Math.min(1, bytesDone / Math.max(1.0, bytesTotal));
        ChangeHost.Progress phase = pass.progress();
        return host.step(
                new ChangeHost.Progress(
                        phase.fraction() + share / PendingChange.Phase.values().length,
                        phase.status() + ": " + (int) (100 * share) + " % done",
                        cursor.toBytes(),
                        phase.isPublished()),
                _ -> Promise.done());
    }

    /** The end of the index is the only key without its prefix. */
    private ByteWriter writeKey(ByteWriter out, Key key) {
        return key.startsWith(prefix)
                ? out.bool(true)
                        .varBytes(Arrays.copyOfRange(key.bytes(), prefix.length(), key.length()))
                : out.bool(false);
    }

    private Key readKey(ByteReader in) {
        return in.bool() ? prefix.append(in.varBytes()) : prefix.prefixEnd();
    }

    /** Returns whether an earlier attempt has saved one. */
    private boolean readCursor() {
        byte[] cursor = host.cursor();
        boolean isResumed = cursor.length > 0 && cursor[0] == CURSOR_FORMAT;
        if (isResumed) {
            ByteReader in = new ByteReader(cursor);
            in.version(CURSOR_FORMAT);
            bytesDone = in.varint();
            in.list(() -> new Span(readKey(in), readKey(in))).forEach(done::add);
            relativeSizes = in.list(() -> Double.longBitsToDouble(in.i64()));
        }
        return isResumed;
    }
}
