package io.biplane.testbed.kafka;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.async.Promise;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.recovery.changefeed.FeedMessage;
import io.biplane.recovery.changefeed.Produce;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.rpc.RpcWire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The Kafka machine of a simulation. It is added when a sink or a fault first needs it, so other
 * runs have none of its events. A topic is created by its first message.
 */
public final class Kafka {
    /** The name of its host. */
    public static final String HOST = "kafka";

    /** Of each topic. Our choice: several, so that different keys have no order. */
    public static final int PARTITIONS = 3;

    /** CPU time of a request, and of each of its messages. Our choice. */
    private static final long REQUEST_NANOS = 200_000;

    private static final long MESSAGE_NANOS = 5_000;

    /**
     * A message that the broker has stored. A resolved message is stored once in each partition.
     *
     * @param offset in its partition, from 0
     * @param storedAtNanos in the simulation's time
     */
    public record Stored(
            long job, FeedMessage message, int partition, long offset, long storedAtNanos) {}

    private final Simulation sim;
    private final HostSpec spec;
    private final TreeMap<String, Topic> topics = new TreeMap<>();
    private final List<Consumer<Stored>> listeners = new ArrayList<>();

    private Optional<Host> host = Optional.empty();

    /** Whether its process has ever been started. */
    private boolean hasBooted;

    private static final class Topic {
        final List<Stored> messages = new ArrayList<>();
        final long[] nextOffsets = new long[PARTITIONS];
    }

    public Kafka(Simulation sim, String region, String zone) {
        this.sim = sim;
        this.spec = HostSpec.defaults().region(region).zone(zone);
    }

    /** The name of its host, for an actor that is about to call it. It boots after that task. */
    public String address() {
        if (host.isEmpty()) {
            host = Optional.of(sim.addHost(HOST, spec));
            sim.after(0, this::host);
        }
        return HOST;
    }

    /** Its machine, which is added and booted at the first call. Control. */
    public Host host() {
        Host machine = host.orElseGet(() -> sim.addHost(HOST, spec));
        host = Optional.of(machine);
        if (!hasBooted) {
            hasBooted = true;
            machine.boot(this::broker);
        }
        return machine;
    }

    /** Starts its process, unless that runs. Control. */
    public void start() {
        if (!host().isRunning()) {
            host().boot(this::broker);
        }
    }

    /** Whether the simulation has the machine yet. */
    public boolean exists() {
        return host.isPresent();
    }

    /** The names of the topics, in order. */
    public List<String> topics() {
        return List.copyOf(topics.keySet());
    }

    /** The messages of all partitions of a topic, in the order in which they were stored. */
    public List<Stored> messages(String topic) {
        return Optional.ofNullable(topics.get(topic))
                .map(found -> List.copyOf(found.messages))
                .orElse(List.of());
    }

    /** Tells of each message that is stored from now on. The listener runs in the broker's task. */
    public void onStored(Consumer<Stored> listener) {
        listeners.add(listener);
    }

    /** The partition of a key: its 32-bit FNV-1a hash. Source: CockroachDB "Changefeed Sinks". */
    public static int partitionOf(String key) {
        int hash = 0x811c9dc5;
        for (byte one : key.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (one & 0xff)) * 0x01000193;
        }
        return Math.abs(hash % PARTITIONS);
    }

    private Behavior<RpcWire.Request> broker(HostServices services) {
        return Behaviors.setup(context -> {
            services.transport().bind(Produce.SERVICE, context.getSelf());
            return Behaviors.receiveMessage(request -> {
                Produce produce = Produce.decode(request.body());
                services.charge(
                        REQUEST_NANOS + MESSAGE_NANOS * produce.messages().size());
                produce.messages()
                        .forEach(message ->
                                store(produce.job(), message, services.monotonicNanos()));
                request.replyTo()
                        .tell(new RpcWire.Reply(
                                request.id(), new Promise.Success<>(Bytes.wrap(new byte[0]))));
                return Behaviors.same();
            });
        });
    }

    private void store(long job, FeedMessage message, long nowNanos) {
        Topic topic = topics.computeIfAbsent(message.topic(), _ -> new Topic());
        IntStream partitions = message.kind() == FeedMessage.Kind.RESOLVED
                ? IntStream.range(0, PARTITIONS)
                : IntStream.of(partitionOf(message.key()));
        partitions.forEach(partition -> {
            Stored stored =
                    new Stored(job, message, partition, topic.nextOffsets[partition]++, nowNanos);
            topic.messages.add(stored);
            listeners.forEach(listener -> listener.accept(stored));
        });
    }
}
