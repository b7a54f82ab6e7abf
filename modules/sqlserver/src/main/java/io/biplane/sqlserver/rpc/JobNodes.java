package io.biplane.sqlserver.rpc;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.async.Workers;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The SQL servers that take work from a job's coordinator. Each task goes to the leaseholder of its
 * range, unless that node has its share. A node that is lost fails the attempt with 08006, and the
 * next attempt plans again. Source: CockroachDB's docs, "Backup Architecture".
 */
@NullMarked
public final class JobNodes {
    /** A node that takes longer gets no work. Our choice: well above any round trip. */
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(3);

    /** A slow storage may take any time, and a lost connection ends a call by itself. */
    private static final Duration WORK_TIMEOUT = Duration.ofDays(1);

    /** The request that only asks whether the service answers, and its reply. */
    public static final Bytes PING = Bytes.wrap(new byte[0]);

    private static final SqlError NO_NODE =
            SqlError.of(SqlState.CONNECTION_FAILURE, "no node can work for the job");

    private final ControlContext context;
    private final String service;

    /** The addresses of the nodes that have answered. */
    private final TreeMap<NodeId, String> hosts = new TreeMap<>();

    /** The service on one node. */
    public interface Node {
        Promise<ByteReader> call(ByteWriter request);
    }

    private JobNodes(ControlContext context, String service) {
        this.context = context;
        this.service = RpcService.address(service, context.server().tenant());
    }

    /** The nodes on which this virtual cluster's service answers now. */
    public static Promise<JobNodes> find(ControlContext context, String service) {
        JobNodes nodes = new JobNodes(context, service);
        AddressBook book = context.server().nodes();
        List<Promise<Unit>> pings = book.members().stream()
                .flatMap(id -> book.address(id).map(host -> nodes.ping(id, host)).stream())
                .toList();
        return Async.each(pings, ping -> ping).map(_ -> nodes);
    }

    private Promise<Unit> ping(NodeId id, String host) {
        return call(host, PING, PING_TIMEOUT)
                .then(_ -> hosts.put(id, host))
                .unit()
                .recover(SqlError.class, _ -> Promise.done());
    }

    /** Whether an attempt has failed because a node did not answer. */
    public static boolean isLost(SqlError error) {
        return error.state() == SqlState.CONNECTION_FAILURE;
    }

    /** Runs all tasks, a few at a time on each node. */
    public <T> Promise<Unit> run(
            List<T> tasks, Function<T, Key> keyOf, BiFunction<T, Node, Promise<?>> action) {
        return assign(tasks, keyOf)
                .flatMap(byHost -> Workers.forEach(
                        List.copyOf(byHost.entrySet()),
                        hosts.size(),
                        own -> Workers.forEach(
                                own.getValue(), task -> action.apply(task, node(own.getKey())))));
    }

    /** The tasks of each node, by its address. A node may have none. */
    public <T> Promise<SortedMap<String, List<T>>> assign(List<T> tasks, Function<T, Key> keyOf) {
        if (hosts.isEmpty()) {
            return Promise.failed(NO_NODE);
        }
        TreeMap<String, List<T>> byHost = new TreeMap<>();
        hosts.values().forEach(host -> byHost.put(host, new ArrayList<>()));
        int share = Math.ceilDiv(tasks.size(), hosts.size());
        return Workers.forEach(
                        tasks,
                        task -> hostOf(keyOf.apply(task))
                                .then(host -> withRoom(byHost, host, share).add(task)))
                .map(_ -> byHost);
    }

    /** The tasks of a host, or of the one with the fewest if that host has its share. */
    private static <T> List<T> withRoom(TreeMap<String, List<T>> byHost, String host, int share) {
        return Optional.ofNullable(byHost.get(host))
                .filter(own -> own.size() < share)
                .orElseGet(() ->
                        Collections.min(byHost.values(), Comparator.comparingInt(List::size)));
    }

    /** The service on a node, or on another if that one has not answered. */
    public Node on(NodeId id) {
        return hosts.isEmpty()
                ? _ -> Promise.failed(NO_NODE)
                : node(hosts.getOrDefault(id, hosts.firstEntry().getValue()));
    }

    /** Sends one request to every node. */
    public Promise<Unit> callAll(ByteWriter request) {
        return Workers.forEach(List.copyOf(hosts.values()), host -> node(host).call(request));
    }

    private Promise<String> hostOf(Key key) {
        return context.ranges()
                .send(new KvRequest.RangeStats(key))
                .map(info -> hosts.getOrDefault(
                        ((KvResponse.RangeInfo) info).leaseholder(),
                        hosts.firstEntry().getValue()));
    }

    private Node node(String host) {
        return request -> call(host, Bytes.wrap(request.toBytes()), WORK_TIMEOUT)
                .map(reply -> new ByteReader(reply.array()));
    }

    private Promise<Bytes> call(String host, Bytes request, Duration timeout) {
        return context.coordinator()
                .call(new CoordinatorPort.Call(host, service, request, timeout));
    }
}
