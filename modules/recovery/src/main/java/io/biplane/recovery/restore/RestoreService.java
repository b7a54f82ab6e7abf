package io.biplane.recovery.restore;

import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.Versions;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.rpc.JobNodes;
import io.biplane.sqlserver.rpc.RpcService;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads files and ingests their rows, for the restores that other nodes coordinate. */
@NullMarked
public final class RestoreService implements RpcService {
    static final String NAME = "restore";

    /**
     * A file that overlaps the span of a request.
     *
     * @param isKept whether the next request for the same range needs it too
     */
    record Source(String path, DataFile file, boolean isKept) {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isOfEveryTenant() {
        return true;
    }

    /** Asks to restore a span. The reply is its {@link Counts}. */
    static ByteWriter request(
            long job, String user, RestorePlan plan, RestoredSpan span, List<Source> sources) {
        ByteWriter out =
                new ByteWriter(256).i64(job).text(user).text(plan.uri()).timestamp(plan.time());
        span.write(out);
        return out.list(sources, source -> {
            source.file().write(out.text(source.path()));
            out.bool(source.isKept());
        });
    }

    /** Asks for a reply once the earlier requests have ended, and frees the job's files. */
    static ByteWriter drain(long job) {
        return new ByteWriter(8).i64(job);
    }

    @Override
    public Handler open(ControlContext context) {
        return new Worker(context);
    }

    private static final class Worker implements Handler {
        private final ControlContext context;

        /** By job and path, the files that a later request needs. */
        private final TreeMap<Long, TreeMap<String, List<KeyVersion>>> kept = new TreeMap<>();

        /**
         * Completes when the next span may be ingested. One at a time leaves the disks room for
         * heartbeats. Source: {@code kv.bulk_io_write.concurrent_addsstable_requests}.
         */
        private Promise<Unit> turn = Promise.done();

        /** Completes when all requests so far have ended. */
        private Promise<Unit> idle = Promise.done();

        Worker(ControlContext context) {
            this.context = context;
        }

        @Override
        public Promise<Bytes> handle(Bytes request) {
            if (request.equals(JobNodes.PING)) {
                return Promise.ready(JobNodes.PING);
            }
            ByteReader in = new ByteReader(request.array());
            long job = in.i64();
            if (in.atEnd()) {
                return idle.then(_ -> kept.remove(job)).map(_ -> JobNodes.PING);
            }
            Promise<Counts> restored = restore(job, in);
            idle = idle.andThen(() -> ended(restored));
            return restored.map(counts -> {
                ByteWriter out = new ByteWriter(32);
                counts.write(out);
                return Bytes.wrap(out.toBytes());
            });
        }

        private Promise<Counts> restore(long job, ByteReader in) {
            ControlContext user = context.as(in.text());
            String uri = in.text();
            Timestamp time = in.timestamp();
            RestoredSpan span = RestoredSpan.read(in);
            List<Source> sources =
                    in.list(() -> new Source(in.text(), DataFile.read(in), in.bool()));
            List<List<KeyVersion>> parts = new ArrayList<>();
            return BackupCollection.open(uri, user)
                    .flatMap(collection -> Workers.forEach(
                            sources,
                            source -> read(job, collection, source)
                                    .then(versions ->
                                            parts.add(Versions.within(versions, span.span())))))
                    .andThen(() -> {
                        Promise<Counts> ingested =
                                turn.andThen(() -> span.ingest(context.bulk(), parts, time));
                        turn = ended(ingested);
                        return ingested;
                    });
        }

        private Promise<List<KeyVersion>> read(
                long job, BackupCollection collection, Source source) {
            TreeMap<String, List<KeyVersion>> files =
                    kept.computeIfAbsent(job, _ -> new TreeMap<>());
            return Optional.ofNullable(files.remove(source.path()))
                    .map(Promise::ready)
                    .orElseGet(() -> collection
                            .data(source.path(), source.file())
                            .flatMap(versions -> {
                                context.server()
                                        .services()
                                        .charge(source.file().counts().cpuNanos());
                                return context.timers().sleep(Duration.ZERO).map(_ -> versions);
                            }))
                    .then(versions -> {
                        if (source.isKept()) {
                            files.put(source.path(), versions);
                        }
                    });
        }

        /** The request's own reply carries its error. */
        private static Promise<Unit> ended(Promise<Counts> work) {
            return work.unit().recover(Problem.class, _ -> Promise.done());
        }
    }
}
