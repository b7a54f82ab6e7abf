package io.biplane.recovery.changefeed;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.rpc.JobNodes;
import io.biplane.sqlserver.rpc.RpcService;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The aggregators of one SQL server. One that nobody asks reads no further than its next batch, and
 * is dropped when another starts.
 */
public final class AggregatorService implements RpcService {
    static final String NAME = "changefeed";

    private static final Duration IDLE_MAX = Duration.ofMinutes(5);

    /** Longer than any step of a node that works. */
    private static final Duration TIMEOUT = Sink.TIMEOUT.plus(Aggregator.WAIT_MAX);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isOfEveryTenant() {
        return true;
    }

    /** The steps of a new aggregator on a host, to be called one at a time. */
    static Supplier<Promise<ChangeReader.Batch>> remote(
            ControlContext context, String host, long job, FeedPlan plan, Segment part) {
        long id = context.server().uniqueId();
        ByteWriter start = new ByteWriter(256).i64(id).i64(job).varBytes(plan.encode());
        part.write(start);
        List<ByteWriter> unsent = new ArrayList<>(List.of(start));
        return () -> {
            ByteWriter request =
                    unsent.isEmpty() ? new ByteWriter(Long.BYTES).i64(id) : unsent.removeFirst();
            return context.coordinator()
                    .call(new CoordinatorPort.Call(
                            host,
                            RpcService.address(NAME, context.server().tenant()),
                            Bytes.wrap(request.toBytes()),
                            TIMEOUT))
                    .map(reply -> {
                        ByteReader in = new ByteReader(reply.array());
                        return new ChangeReader.Batch(
                                FeedMessage.read(in), in.timestamp(), in.bool());
                    });
        };
    }

    @Override
    public Handler open(ControlContext context) {
        TreeMap<Long, Aggregator> running = new TreeMap<>();
        return request -> {
            ByteReader in = new ByteReader(request.array());
            if (in.atEnd()) {
                return Promise.ready(JobNodes.PING);
            }
            long id = in.i64();
            if (!in.atEnd()) {
                long idleSinceNanos =
                        context.server().services().monotonicNanos() - IDLE_MAX.toNanos();
                running.entrySet().stream()
                        .filter(entry -> entry.getValue().steppedAtNanos() < idleSinceNanos)
                        .map(Map.Entry::getKey)
                        .toList()
                        .forEach(idle -> stop(running, idle));
                running.put(
                        id,
                        new Aggregator(
                                context,
                                in.i64(),
                                FeedPlan.decode(in.varBytes()),
                                Segment.read(in)));
            }
            return step(running, id);
        };
    }

    private static Promise<Bytes> step(TreeMap<Long, Aggregator> running, long id) {
        Aggregator aggregator = running.get(id);
        if (aggregator == null) {
            return Promise.failed(
                    SqlError.of(SqlState.CONNECTION_FAILURE, "the aggregator has stopped"));
        }
        return aggregator
                .step()
                .map(batch -> {
                    if (batch.isLast()) {
                        stop(running, id);
                    }
                    ByteWriter out = new ByteWriter(32);
                    FeedMessage.write(out, batch.messages());
                    return Bytes.wrap(
                            out.timestamp(batch.resolved()).bool(batch.isLast()).toBytes());
                })
                .recover(SqlError.class, error -> {
                    stop(running, id);
                    return Promise.failed(error);
                });
    }

    private static void stop(TreeMap<Long, Aggregator> running, long id) {
        Optional.ofNullable(running.remove(id)).ifPresent(Aggregator::close);
    }
}
