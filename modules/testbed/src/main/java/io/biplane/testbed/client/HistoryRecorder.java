package io.biplane.testbed.client;

import io.biplane.testbed.detail.RangeUse;
import io.biplane.testbed.history.History;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.history.HistoryEvent.Type;
import io.biplane.testbed.measure.Samples;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes what clients do into the run's history and their load's samples. */
final class HistoryRecorder implements OperationRecorder {
    /**
     * The SQLSTATE classes of connections, resources, operators and the system, without a limit
     * that the statement itself exceeds. Source: PostgreSQL appendix A.
     */
    private static final Pattern CANNOT_SERVE = Pattern.compile("08|53(?!400)|57|58|XX");

    private final History history;
    private final Map<String, Load> loads;
    /** The process each client goes under; a new one after an unknown outcome. */
    private final Map<String, Long> processByClient = new TreeMap<>();
    /** Line of {@code history.jsonl} in which each client last invoked something, from 1. */
    private final Map<String, Integer> invokedLines = new TreeMap<>();

    private final OperationListener listener;
    private final RangeWaits ranges;
    /** Node each client last sent to. */
    private final Map<String, String> nodeByClient = new TreeMap<>();

    /** Node on which each last got a session. */
    private final Map<String, String> gatewayByClient = new TreeMap<>();
    /** What each client gave up and its session may still answer. */
    private final Map<String, Late> late = new TreeMap<>();

    /** When each client first had a session, by its number. */
    private final Map<String, Map<Integer, Long>> connectedByLoad = new TreeMap<>();

    private final Map<String, Client> clients = new TreeMap<>();

    private boolean isClosed;

    HistoryRecorder(
            History history,
            Map<String, Load> loads,
            OperationListener listener,
            RangeWaits ranges) {
        this.ranges = ranges;
        this.listener = listener;
        this.history = history;
        this.loads = loads;
    }

    @Override
    public void started(
            ClientConfig client, Connection connection, Supplier<Stream<Pending>> waiting) {
        clients.put(client.name(), new Client(client, connection, waiting));
    }

    private record Client(
            ClientConfig config, Connection connection, Supplier<Stream<Pending>> waiting) {
        /** What it has not given up. */
        Stream<Pending> uncounted() {
            return waiting.get().filter(pending -> !pending.isCounted());
        }
    }

    /** No client will say any more: what has been due for so long is unanswered. */
    void cutOff(long atNanos, long graceNanos) {
        for (Client client : clients.values()) {
            client.uncounted()
                    .filter(pending -> atNanos - pending.dueAtNanos() >= graceNanos)
                    .forEach(pending ->
                            unanswered(client.config(), atNanos, pending, "when the run stopped"));
        }
    }

    /** What the clients of a load wait for, and have not given up. */
    Stream<Pending> waiting(String load) {
        return clientsOf(load).flatMap(Client::uncounted);
    }

    /** Adds what the clients of a load wait for to its samples, as unanswered now. */
    void addWaiting(Samples samples, long nowNanos) {
        clientsOf(samples.load())
                .forEach(client -> client.uncounted()
                        .forEach(pending -> sample(
                                samples,
                                client.config(),
                                nowNanos,
                                pending,
                                Samples.Outcome.UNANSWERED,
                                "")));
    }

    /** Of each client of a load. */
    Stream<Connection> connections(String load) {
        return clientsOf(load).map(Client::connection);
    }

    boolean isAtRest(String load) {
        return clientsOf(load)
                .allMatch(client -> client.connection().isHeld()
                        && client.waiting().get().noneMatch(Pending::wasSent));
    }

    private Stream<Client> clientsOf(String load) {
        return clients.values().stream()
                .filter(client -> client.config().load().name().equals(load));
    }

    @Override
    public void invoked(ClientConfig client, String node, long atNanos, Pending pending) {
        history.append(invocation(client, node, pending));
        invokedLines.put(client.name(), history.events().size());
        ranges.begins(client.name());
        listener.begins(client, pending);
    }

    @Override
    public void connected(ClientConfig client, String node, long atNanos) {
        gatewayByClient.put(client.name(), node);
        connectedByLoad
                .computeIfAbsent(client.load().name(), any -> new TreeMap<>())
                .putIfAbsent(client.number(), atNanos);
    }

    @Override
    public void readAllRegions(ClientConfig client, Pending pending) {
        loads.get(client.load().name()).noteAllRegions(pending.operation().f());
    }

    @Override
    public void refused(ClientConfig client, long atNanos, Pending pending, String why) {
        String error = why + ", at the login";
        neverSent(client, atNanos, pending, "never sent: " + error);
        over(client, atNanos, pending, Samples.Outcome.FAILED, error);
    }

    /**
     * What was sent stays open in the history until its session speaks or is gone: checks have to
     * know what the cluster did.
     */
    @Override
    public void unanswered(ClientConfig client, long atNanos, Pending pending, String why) {
        if (pending.wasSent()) {
            late.put(client.name(), new Late(client, pending, atNanos));
        } else {
            neverSent(client, atNanos, pending, waited(pending, atNanos) + "never sent " + why);
        }
        String error = "no answer " + why + (pending.wasSent() ? "" : ", never sent");
        over(client, atNanos, pending, Samples.Outcome.UNANSWERED, error);
    }

    /** An operation that is over for its client and not for the history. */
    private record Late(ClientConfig client, Pending pending, long givenUpAtNanos) {}

    private static String waited(Pending pending, long givenUpAtNanos) {
        return "unanswered for " + (givenUpAtNanos - pending.dueAtNanos()) + " ns: ";
    }

    /** Whether a session may still answer what its client gave up. */
    boolean isAwaiting() {
        return !late.isEmpty();
    }

    /** Nobody waits any more: what has no answer is unknown for good, whatever comes. */
    void close(long atNanos) {
        for (Late open : List.copyOf(late.values())) {
            String node = nodeByClient.get(open.client().name());
            Ending unknown = Ending.without(open.pending(), Samples.Outcome.UNKNOWN, "");
            ended(open.client(), node, atNanos, open.pending(), unknown);
        }
        isClosed = true;
    }

    /**
     * Nobody asked for anything; but it was due, and the history says so under a process of its
     * own.
     */
    private void neverSent(ClientConfig client, long atNanos, Pending pending, String why) {
        HistoryEvent asked = event(client, client.load().name() + " never sent", atNanos, pending);
        history.append(asked);
        history.append(asked.ended(Type.FAIL, atNanos, asked.value(), why));
        listener.begins(client, pending);
    }

    private void over(
            ClientConfig client,
            long atNanos,
            Pending pending,
            Samples.Outcome outcome,
            String error) {
        Samples samples = loads.get(client.load().name()).samples();
        RangeUse used = sample(samples, client, atNanos, pending, outcome, error);
        if (outcome != Samples.Outcome.OK) {
            loads.get(client.load().name()).errors().add(error, pending.dueAtNanos());
        }
        // Who has no answer was told nothing.
        String told = outcome == Samples.Outcome.UNANSWERED ? "" : error;
        OperationListener.Entry entry = pending.wasSent()
                ? new OperationListener.Entry(
                        invokedLines.get(client.name()), history.events().size(), told, used)
                : new OperationListener.Entry(0, 0, told, used);
        listener.ended(client, pending, atNanos, outcome, entry);
    }

    private RangeUse sample(
            Samples samples,
            ClientConfig client,
            long atNanos,
            Pending pending,
            Samples.Outcome outcome,
            String error) {
        RangeUse used = ranges.of(client, pending, atNanos, outcome, error);
        samples.add(
                pending.operation().f(),
                pending.dueAtNanos(),
                pending.firstSentAtNanos(),
                atNanos,
                outcome,
                used,
                new Samples.Client(
                        client.load().regionOf(client.number()).orElse(""),
                        pending.retries(),
                        CANNOT_SERVE.matcher(error).lookingAt()));
        return used;
    }

    @Override
    public void ended(
            ClientConfig client, String node, long atNanos, Pending pending, Ending ending) {
        if (isClosed) {
            return;
        }
        Type type = switch (ending.outcome()) {
            case OK -> Type.OK;
            case FAILED -> Type.FAIL;
            case UNKNOWN, UNANSWERED -> Type.INFO;
        };
        Late given = late.remove(client.name());
        String told =
                (given == null ? "" : waited(pending, given.givenUpAtNanos())) + ending.error();
        history.append(
                invocation(client, node, pending).ended(type, atNanos, ending.value(), told));
        if (type == Type.INFO) {
            processByClient.put(client.name(), history.newProcess());
        }
        if (given == null) {
            over(client, atNanos, pending, ending.outcome(), ending.error());
        }
    }

    /** The node a client's session is on, or was last; empty when it never had one. */
    String gatewayOf(String client) {
        return gatewayByClient.getOrDefault(client, "");
    }

    /** When the last of a load's clients first had a session; empty when some never had one. */
    OptionalLong connectedAtNanos(LoadConfig load) {
        Map<Integer, Long> byClient = connectedByLoad.getOrDefault(load.name(), new TreeMap<>());
        return byClient.size() < load.busyClients()
                ? OptionalLong.empty()
                : OptionalLong.of(
                        byClient.values().stream().mapToLong(at -> at).max().orElse(0));
    }

    private HistoryEvent invocation(ClientConfig client, String node, Pending pending) {
        nodeByClient.put(client.name(), node);
        return event(client, client.name(), pending.firstSentAtNanos(), pending);
    }

    /** Under the process of that name, on the node the client last sent to. */
    private HistoryEvent event(ClientConfig client, String name, long atNanos, Pending pending) {
        return new HistoryEvent(
                atNanos,
                processByClient.computeIfAbsent(name, unknown -> history.newProcess()),
                Type.INVOKE,
                pending.operation().f(),
                pending.operation().invoked(),
                nodeByClient.getOrDefault(name, ""),
                client.address(),
                client.load().name(),
                "",
                pending.dueAtNanos());
    }
}
