package io.biplane.recovery.standby;

import io.biplane.base.async.Async;
import io.biplane.base.async.Problem;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.feed.Frontier;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.processor.ProcessorClient;
import io.biplane.recovery.processor.ProcessorSpec;
import io.biplane.recovery.source.Partition;
import io.biplane.recovery.source.StreamPlan;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The processors of one placement, as the coordinator sees them. The first error stops them all.
 */
final class IngestionFlow {
    private record Remote(ProcessorClient client, long id) {}

    private final Placement placement;
    private final Consumer<Frontier> onDurable;
    private final List<Remote> processors = new ArrayList<>();
    private final Promise<Unit> ended = Promise.pending();

    /** @param onDurable receives a processor's durable frontier */
    IngestionFlow(Placement placement, Consumer<Frontier> onDurable) {
        this.placement = placement;
        this.onDurable = onDurable;
    }

    /** A placement on the nodes that answer. */
    static Promise<Placement> place(ControlContext context, StreamPlan source) {
        AddressBook book = context.server().nodes();
        List<Promise<Optional<NodeDescriptor>>> probes = book.members().stream()
                .filter(id -> book.address(id).isPresent())
                .map(id -> ifAvailable(context, book.descriptor(id).orElseThrow()))
                .toList();
        return Async.collect(probes, probe -> probe).map(answers -> {
            List<NodeDescriptor> nodes =
                    answers.stream().flatMap(Optional::stream).toList();
            if (nodes.isEmpty()) {
                throw new SqlException(
                        SqlState.CONNECTION_FAILURE, "no node can run an ingestion processor");
            }
            return Placement.of(source.partitions(), nodes);
        });
    }

    private static Promise<Optional<NodeDescriptor>> ifAvailable(
            ControlContext context, NodeDescriptor node) {
        return new ProcessorClient(context, node)
                .isAvailable()
                .map(isAvailable -> isAvailable ? Optional.of(node) : Optional.empty());
    }

    Placement placement() {
        return placement;
    }

    /**
     * Starts each span from its own time in the frontier. Completes with {@link #stop} or the first
     * error.
     */
    Promise<Unit> run(ControlContext context, IngestionPlan plan, Frontier frontier) {
        for (Placement.Assignment assignment : placement.assignments()) {
            Partition partition = assignment.partition();
            Remote processor = new Remote(
                    new ProcessorClient(context, assignment.node()),
                    context.server().uniqueId());
            processors.add(processor);
            List<Frontier.Entry> spans = Placement.entries(partition, frontier);
            follow(
                    processor,
                    processor
                            .client()
                            .start(
                                    processor.id(),
                                    new ProcessorSpec(plan, partition.address(), spans)));
        }
        return ended;
    }

    private void follow(Remote processor, Promise<Frontier> pulled) {
        pulled.onComplete(outcome -> {
            if (ended.isComplete()) {
                return;
            }
            switch (outcome) {
                case Promise.Success(Frontier durable) -> {
                    follow(processor, processor.client().pull(processor.id()));
                    onDurable.accept(durable);
                }
                case Promise.Failure(Problem error) -> {
                    stopProcessors();
                    ended.fail(error);
                }
            }
        });
    }

    /** Does not wait for the processors, so a late flush is still possible. */
    void stop() {
        if (!ended.isComplete()) {
            stopProcessors();
            ended.complete(Unit.UNIT);
        }
    }

    private void stopProcessors() {
        processors.forEach(processor -> processor.client().stop(processor.id()));
    }
}
