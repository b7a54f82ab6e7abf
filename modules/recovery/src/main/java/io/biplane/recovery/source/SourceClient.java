package io.biplane.recovery.source;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.feed.Frontier;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Calls a source cluster as the user of a URI. It holds no state, and a caller may abandon any
 * call. A failed call may have been carried out.
 */
public final class SourceClient {
    /** Source: docs/reference/cockroachdb-replication.md, {@code EXPIRATION WINDOW}. */
    public static final Duration DEFAULT_WINDOW = Duration.ofHours(24);
    /** Per host. Our choice: the time after which a node gives up a silent connection. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** After this time the next host is asked too. Our choice: several far round trips. */
    private static final Duration HEDGE_DELAY = Duration.ofSeconds(2);

    private final ControlContext context;
    private final SourceUri uri;
    private final List<String> knownAddresses;

    /** @param knownAddresses of an earlier {@link StreamPlan}; asked after the URI's own */
    public SourceClient(ControlContext context, SourceUri uri, List<String> knownAddresses) {
        this.context = context;
        this.uri = uri;
        this.knownAddresses = uri.isGatewayOnly() ? List.of() : List.copyOf(knownAddresses);
    }

    /** Whether the source refused the connection, was silent, or broke a partition's stream. */
    public static boolean isUnreachable(SqlError error) {
        return error.state() == SqlState.CONNECTION_FAILURE;
    }

    /**
     * Whether the stream can never continue: its producer job has ended, or its history is gone.
     */
    public static boolean isStreamLost(SqlError error) {
        return error.state() == SqlState.INVALID_PARAMETER_VALUE;
    }

    /** Logs in, which needs no privilege. */
    public Promise<?> ping() {
        return call(SourceRequest.Ping.INSTANCE);
    }

    public Promise<SourceTenant> describe(String tenantName) {
        return call(new SourceRequest.Describe(tenantName)).map(SourceTenant::read);
    }

    /**
     * Creates a producer job, which protects the virtual cluster's history.
     *
     * @param startAt a past time to continue from; empty for the source's present
     * @param expirationWindow how long the job lives without a heartbeat
     */
    public Promise<SourceStream> create(
            String tenantName, Optional<Timestamp> startAt, Optional<Duration> expirationWindow) {
        SourceRequest.OfUser create = new SourceRequest.Create(
                tenantName,
                startAt.orElse(Timestamp.ZERO),
                expirationWindow.orElse(DEFAULT_WINDOW),
                context.server().storageVersion());
        // Each host that is asked creates a job, so find one that answers and ask only that one.
        return login(hosts(), new SourceRequest.Describe(tenantName))
                .flatMap(described -> login(List.of(described.host()), create))
                .map(reply -> SourceStream.read(reply.body()))
                .recover(
                        SqlError.class,
                        error -> Promise.failed(within(
                                "error creating replication stream for tenant " + tenantName,
                                error)));
    }

    public Promise<StreamPlan> plan(long streamId) {
        return call(new SourceRequest.Plan(streamId)).map(StreamPlan::read);
    }

    /**
     * Extends the producer job's life, and lets the source collect history below a time.
     *
     * @param retained the earliest possible failover time, to which a failback reverts the source
     */
    public Promise<StreamStatus> heartbeat(long streamId, Timestamp retained) {
        return call(new SourceRequest.Heartbeat(streamId, retained)).map(StreamStatus::read);
    }

    /**
     * Ends a stream; may be repeated. After a success the source keeps its history for one more
     * expiration window, for a failback. Otherwise it cancels the producer job.
     */
    public Promise<?> complete(long streamId, boolean isSuccessful) {
        return call(new SourceRequest.Complete(streamId, isSuccessful));
    }

    /**
     * Opens the stream of some spans.
     *
     * @param address of a {@link Partition}
     * @param start the stream's start time
     * @param spans each with its resolved time, or with zero if it needs the initial scan
     */
    public PartitionStream subscribe(
            long streamId, String address, Timestamp start, List<Frontier.Entry> spans) {
        return new PartitionStream(
                context.server().services(),
                this::send,
                login(
                        uri.isGatewayOnly() ? hosts() : List.of(address),
                        new SourceRequest.Subscribe(streamId, start, spans)));
    }

    private List<String> hosts() {
        return Stream.concat(
                        context.server().remoteAccess().hostsAt(uri.host(), uri.port()).stream(),
                        knownAddresses.stream())
                .distinct()
                .toList();
    }

    private Promise<ByteReader> call(SourceRequest.OfUser request) {
        return login(hosts(), request).map(HedgedCall.Reply::body);
    }

    /** Source of the errors' form: the pgx driver, which CockroachDB's standby uses. */
    private Promise<HedgedCall.Reply> login(List<String> hosts, SourceRequest.OfUser request) {
        SourceRequest login = new SourceRequest.Login(uri.user(), uri.password(), request);
        Promise<HedgedCall.Reply> reply = hosts.isEmpty()
                ? Promise.failed(
                        SqlError.of(SqlState.CONNECTION_FAILURE, "no such host")
                                .hint(
                                        "No simulated cluster has this address, and real hosts are never contacted."))
                : HedgedCall.run(
                        hosts,
                        host -> send(host, login, TIMEOUT),
                        () -> context.timers().sleep(HEDGE_DELAY));
        String attempt = "failed to connect to `host=" + uri.host() + " port=" + uri.port()
                + " user=" + uri.user() + "`";
        return reply.recover(
                SqlError.class,
                error -> Promise.failed(
                        isUnreachable(error) || error.state() == SqlState.INVALID_PASSWORD
                                ? within(attempt, error)
                                : error));
    }

    private Promise<ByteReader> send(String host, SourceRequest request, Duration timeout) {
        return context.coordinator()
                .call(new CoordinatorPort.Call(
                        host,
                        AddressBook.REPLICATION_SERVICE,
                        SourceCodec.encode(request),
                        timeout))
                .map(reply -> new ByteReader(reply.array()))
                .recover(
                        SqlError.class,
                        error ->
                                Promise.failed(isUnreachable(error) ? within(host, error) : error));
    }

    private static SqlError within(String what, SqlError error) {
        return SqlError.of(error.state(), what + ": " + error.message()).hint(error.hint());
    }
}
