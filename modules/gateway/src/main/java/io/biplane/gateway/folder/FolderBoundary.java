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
import java.util.LinkedHashMap;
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

    /** Requests that have left the simulation and have no reply yet, by id. */
    private final Map<Long, Output> sent = new LinkedHashMap<>();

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
        simulation
                .egress()
                .onOutput(CHANNEL, output -> sent.put(((Output) output).id(), (Output) output));
        simulation.inbox().onInput(CHANNEL, payload -> {
            Input input = (Input) payload;
            sent.remove(input.id());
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
     * @param known replies by id, from the history that a rewind has abandoned. A request that is
     *     pending at the rewind's target gets its old reply, and is not carried out twice.
     * @return carries out the requests so far; to be run between stretches of the simulation
     */
    public Runnable serveFrom(RealFolder folder, Map<Long, FileReply> known) {
        ArrayDeque<Output> queued = new ArrayDeque<>();
        for (Output pending : sent.values()) {
            FileReply reply = known.get(pending.id());
            if (reply == null) {
                queued.add(pending);
            } else {
                simulation.inbox().submit(CHANNEL, new Input(pending.id(), reply));
            }
        }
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
