package io.biplane.runner.cone;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kernel.trace.TraceNames;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.CauseListener;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.observe.MessageText;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads the messages of a {@link Cone} out of its run as that is made again, and counts the others.
 * Give it to the run both as observer and as {@link CauseListener}; the run may end when
 * {@link #isOver}.
 */
public final class ConeReader implements RunObserver, CauseListener {
    private static final String CLIENT = "/user/client-";

    private final Cone cone;
    private final List<Seen> messages = new ArrayList<>();
    private final Lately lately;
    private final Traffic others = new Traffic();
    /** Numbers in whose course something got durable. */
    private final BitSet synced = new BitSet();
    /** Who was woken by a timer, or asked by a client, by the number of that. */
    private final Map<Integer, String> actors = new TreeMap<>();

    private final Map<String, OperationPath> paths = new TreeMap<>();
    private final Map<String, String> rangeNames;
    private UnaryOperator<String> naming = id -> id;
    private long reachedNanos;

    /**
     * A message of the cone.
     *
     * @param isSynced whether something got durable between what led to it and it
     * @param text its content
     */
    record Seen(
            int number,
            int cause,
            boolean isSynced,
            TraceEvent.PacketVerdict packet,
            String text) {}

    ConeReader(Cone cone) {
        this.cone = cone;
        this.lately = new Lately(cone);
        this.rangeNames = new TreeMap<>(cone.log().rangeNames());
    }

    @Override
    public void simulationMade(Scenario scenario, Simulation simulation) {
        simulation.trace().onEvent(new CauseNumbers(simulation.causes(), new CauseNumbers.Reader() {
            @Override
            public void began(int number, int cause, TraceEvent event) {
                if (event instanceof TraceEvent.PacketVerdict packet) {
                    read(number, cause, packet);
                }
            }

            @Override
            public void changed(int cause, TraceEvent event) {
                // The log of the first run has them.
            }

            @Override
            public void taken(int cause, TraceEvent.Delivery delivery) {
                read(cause, delivery);
            }
        }));
    }

    private void read(int number, int cause, TraceEvent.PacketVerdict packet) {
        boolean isSaid = !cone.contains(number) && lately.concerns(packet);
        if (cone.contains(number) || isSaid) {
            String text = MessageText.of(lately.narrowed(packet));
            MessageLabel.range(text)
                    .map(id -> SimClusters.beside(packet.host(), id))
                    .ifPresent(id -> rangeNames.computeIfAbsent(id, naming));
            Seen seen = new Seen(number, cause, synced.get(cause), packet, text);
            if (isSaid) {
                lately.add(seen);
            } else {
                messages.add(seen);
            }
        } else if (packet.atNanos() >= cone.log().zeroNanos()) {
            others.add(packet.atNanos() - cone.log().zeroNanos(), packet);
        }
    }

    private void read(int cause, TraceEvent.Delivery delivery) {
        if (!cone.contains(cause) && !lately.isOn()) {
            return;
        }
        if (TraceNames.of(delivery.message().getClass()).matches(".*\\.(synced|sync-ended)")) {
            synced.set(cause);
        }
        if (cone.contains(cause)) {
            // A machine's clients hear of a lost connection all at once.
            String actor = actor(delivery);
            boolean isShown = cone.ends().operations().stream()
                    .anyMatch(each -> each.operation().client().equals(actor));
            if (isShown || !actors.containsKey(cause)) {
                actors.put(cause, actor);
            }
        }
    }

    /** A client by its name, others by their paths. */
    private static String actor(TraceEvent.Delivery delivery) {
        if (!Loads.isOfClients(delivery.host()) || !delivery.actor().startsWith(CLIENT)) {
            return delivery.actor();
        }
        String number = delivery.actor().substring(CLIENT.length()).replaceFirst("/.*", "");
        return Loads.loadOf(delivery.host()) + "-" + number;
    }

    @Override
    public void begins(long zeroNanos, UnaryOperator<String> names) {
        naming = names;
        // Ranges that were spoken of while the cluster was set up had no names yet.
        rangeNames.replaceAll((id, name) -> name.equals(id) ? names.apply(id) : name);
    }

    @Override
    public void ended(
            Operation operation,
            int[] causes,
            Function<UnaryOperator<String>, OperationPath> path) {
        boolean isShown = cone.ends().operations().stream()
                .anyMatch(each -> each.operation().equals(operation));
        if (isShown) {
            paths.put(operation.client() + operation.line(), path.apply(naming));
        }
    }

    @Override
    public void progress(Scenario scenario, long atNanos) {
        reachedNanos = atNanos;
    }

    /** Whether nothing that follows is in the picture. */
    public boolean isOver() {
        return reachedNanos > cone.ends().untilNanos();
    }

    /** What was read, to be drawn. */
    public SpaceTime picture() {
        return new Composition(this).picture();
    }

    /** What people call the ranges that the violation is about; often none is known. */
    public List<String> rangesConcerned() {
        return cone.ends().ranges().stream().map(this::rangeName).toList();
    }

    Cone cone() {
        return cone;
    }

    /** In the order they were sent. */
    List<Seen> messages() {
        return Stream.concat(messages.stream(), lately.all().stream())
                .sorted(Comparator.comparingInt(Seen::number))
                .toList();
    }

    Traffic others() {
        return others;
    }

    /** What people call a range, by its id as {@code r7} or {@code east.r7}. */
    String rangeName(String id) {
        return rangeNames.getOrDefault(id, id);
    }

    Optional<String> actor(int cause) {
        return Optional.ofNullable(actors.get(cause));
    }

    /** Where operations that are shown were, in order of client. */
    List<OperationPath> paths() {
        return List.copyOf(paths.values());
    }

    /** The lane in which a machine does something because of {@code cause}. */
    String lane(String host, int cause) {
        if (!Loads.isOfClients(host)) {
            return host;
        }
        // Whoever made the client begin did so before the picture.
        String load = Loads.loadOf(host) + "-";
        return actor(cause)
                .or(() -> cone.ends().operations().stream()
                        .map(each -> each.operation().client())
                        .filter(client -> client.startsWith(load))
                        .findFirst())
                .orElse(host);
    }
}
