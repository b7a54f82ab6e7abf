package io.biplane.recovery.processor;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.rpc.RpcService;

import java.util.Optional;
import java.util.TreeMap;

/** Runs the ingestion processors of one node, for the coordinators of all streams. */
public final class ProcessorService implements RpcService {
    static final String NAME = "replication-ingestion";

    private static final Bytes NOTHING = Bytes.wrap(new byte[0]);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Handler open(ControlContext context) {
        TreeMap<Long, Processor> processors = new TreeMap<>();
        return request -> handle(context, processors, new ByteReader(request.array()));
    }

    private static Promise<Bytes> handle(
            ControlContext context, TreeMap<Long, Processor> processors, ByteReader in) {
        Operation operation = in.constant(Operation.values());
        long id = in.varint();
        processors.values().removeIf(Processor::stopIfAbandoned);
        return switch (operation) {
            case PING -> Promise.ready(NOTHING);
            case START -> {
                Processor processor = Processor.start(context, ProcessorSpec.read(in));
                processors.put(id, processor);
                yield pull(processor);
            }
            case PULL ->
                Optional.ofNullable(processors.get(id))
                        .map(ProcessorService::pull)
                        .orElseGet(() -> Promise.failed(Processor.STOPPED));
            case STOP -> {
                Optional.ofNullable(processors.remove(id))
                        .ifPresent(processor -> processor.stop(Processor.STOPPED));
                yield Promise.ready(NOTHING);
            }
        };
    }

    private static Promise<Bytes> pull(Processor processor) {
        return processor.pull().map(durable -> {
            ByteWriter out = new ByteWriter(64);
            durable.write(out);
            return Bytes.wrap(out.toBytes());
        });
    }
}
