package io.biplane.recovery.processor;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.feed.Frontier;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;

import java.time.Duration;

/** The coordinator's calls to the processors of one node. */
public final class ProcessorClient {
    /** A node that takes longer gets no partition. Our choice: well above any round trip. */
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration PULL_TIMEOUT = Processor.PULL_WAIT.plus(Processor.PULL_GRACE);

    private final ControlContext context;
    private final NodeDescriptor node;

    public ProcessorClient(ControlContext context, NodeDescriptor node) {
        this.context = context;
        this.node = node;
    }

    /** Whether the node can run processors. It never fails. */
    public Promise<Boolean> isAvailable() {
        return call(request(Operation.PING, 0), PING_TIMEOUT)
                .map(reply -> true)
                .recover(SqlError.class, error -> Promise.ready(false));
    }

    /**
     * Starts a processor, and pulls for the first time.
     *
     * @param id unique in the cluster
     */
    public Promise<Frontier> start(long id, ProcessorSpec spec) {
        ByteWriter request = request(Operation.START, id);
        spec.write(request);
        return frontier(request);
    }

    /**
     * The durable frontier, once it has advanced or after some seconds. Fails with the processor's
     * error.
     */
    public Promise<Frontier> pull(long id) {
        return frontier(request(Operation.PULL, id));
    }

    /** Does not wait. */
    public void stop(long id) {
        call(request(Operation.STOP, id), PING_TIMEOUT)
                .ignoreFailure("a processor stops when it is no longer pulled");
    }

    private static ByteWriter request(Operation operation, long id) {
        return new ByteWriter(16).constant(operation).varint(id);
    }

    private Promise<Frontier> frontier(ByteWriter request) {
        return call(request, PULL_TIMEOUT)
                .map(reply -> Frontier.read(new ByteReader(reply.array())))
                .recover(
                        SqlError.class,
                        error -> Promise.failed(SqlError.of(
                                error.state(),
                                "ingestion on " + node.id() + ": " + error.message())));
    }

    private Promise<Bytes> call(ByteWriter request, Duration timeout) {
        return context.coordinator()
                .call(new CoordinatorPort.Call(
                        node.address(),
                        ProcessorService.NAME,
                        Bytes.wrap(request.toBytes()),
                        timeout));
    }
}
