package io.biplane.gateway.folder;

import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.Hashes;
import io.biplane.kernel.trace.TraceContent;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;
import io.biplane.testbed.border.ContentHash;
import io.biplane.testbed.cluster.SimCluster;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The simulated side of a real external I/O folder; the same in a live session and its replay. */
public final class FolderBoundary {
    /** Name of the inbox's and the egress's channel. */
    public static final String CHANNEL = "files";

    private final Simulation simulation;

    /** Who waits for each reply, by id. */
    private final Map<Long, Consumer<FileReply>> waiting = new TreeMap<>();

    private long lastId;

    /** A request that leaves the simulation. */
    record Output(long id, FileRequest request) implements TraceContent {
        @Override
        public long traceHash() {
            return Hashes.text(ContentHash.of(id, request.content()), request.toString());
        }
    }

    /** A reply that enters the simulation, and its recording. */
    public record Input(long id, FileReply reply) implements TraceContent {
        @Override
        public long traceHash() {
            return reply instanceof FileReply.Content content
                    ? ContentHash.of(id, content.bytes())
                    : Hashes.text(id, reply.toString());
        }
    }

    /** Replaces the folders on the simulated disks of clusters that have not booted yet. */
    public FolderBoundary(List<SimCluster> clusters) {
        this.simulation = clusters.get(0).simulation();
        for (SimCluster cluster : clusters) {
            cluster.externalIoFolders(services -> (request, done) -> send(services, request, done));
        }
        simulation.inbox().onInput(CHANNEL, payload -> {
            Input input = (Input) payload;
            Objects.requireNonNull(waiting.remove(input.id())).accept(input.reply());
        });
    }

    private void send(HostServices services, FileRequest request, Consumer<FileReply> done) {
        // The simulated disk takes its time, and drops the reply if the process has ended.
        waiting.put(
                ++lastId,
                reply -> services.disk()
                        .transfer(
                                request.sizeBytes() + reply.sizeBytes(), () -> done.accept(reply)));
        simulation.egress().send(CHANNEL, new Output(lastId, request));
    }

    /**
     * Serves requests from a real folder.
     *
     * @return carries out the requests so far; to be run between stretches of the simulation
     */
    public Runnable serveFrom(RealFolder folder) {
        ArrayDeque<Output> queued = new ArrayDeque<>();
        simulation.egress().onOutput(CHANNEL, output -> queued.add((Output) output));
        return () -> {
            for (Output next = queued.poll(); next != null; next = queued.poll()) {
                simulation
                        .inbox()
                        .submit(CHANNEL, new Input(next.id(), folder.apply(next.request())));
            }
        };
    }
}
