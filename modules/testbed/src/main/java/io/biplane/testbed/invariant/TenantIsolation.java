package io.biplane.testbed.invariant;

import akka.actor.typed.internal.AdaptMessage;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kvserver.replica.Replica;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.flow.FlowProtocol;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Checks the wall between virtual clusters from both sides, at places the wall itself does not
 * touch: what replicas are asked ({@link Replica.Execute}, behind the wall), and what reaches the
 * actors of a virtual cluster (before it). A trace listener of those kinds of messages only.
 */
public final class TenantIsolation {
    private static final String SERVERS = "/virtual-clusters/";

    private final Predicate<String> isOurs;
    private final ReaderTenants readers;
    private final TreeMap<String, TenantId> idsByName = new TreeMap<>();
    /** By machine, then name: of the servers that run, once each has said whose it is. */
    private final TreeMap<String, TreeMap<String, TenantId>> idsByMachine = new TreeMap<>();
    /** Names of which a server has ended: the next one may be another virtual cluster's. */
    private final Set<String> stopped = new TreeSet<>();

    private final TreeMap<TenantId, Keys> keys = new TreeMap<>();
    private long checkCount;

    /** What a virtual cluster may use; kept, because each row of each answer is held against it. */
    private record Keys(Span own, Span metaRecords, Span spanConfigs) {
        static Keys of(TenantId tenant) {
            return new Keys(
                    TenantSpans.keyspace(tenant),
                    TenantSpans.addressing(tenant),
                    TenantSpans.spanConfigs(tenant));
        }

        boolean contain(Key key) {
            return own.contains(key) || metaRecords.contains(key) || spanConfigs.contains(key);
        }

        boolean contain(Span span) {
            return own.contains(span) || metaRecords.contains(span);
        }
    }

    /**
     * A watch over one cluster: ids and names of virtual clusters are another's in another.
     *
     * @param isOurs whether a machine is one of the cluster's
     */
    public TenantIsolation(Predicate<String> isOurs, ReaderTenants readers) {
        this.readers = readers;
        this.isOurs = isOurs;
    }

    /** Checks made so far; a run that checked nothing proves nothing. */
    public long checkCount() {
        return checkCount;
    }

    /** Looks at everything that could cross the wall in this simulation, from now on. */
    public void watch(Trace trace) {
        trace.onDelivery(
                List.of(
                        Replica.Execute.class,
                        BatchAnswer.class,
                        AdaptMessage.class,
                        FlowProtocol.Setup.class),
                this::onEvent);
        trace.onStateChange(this::onEvent);
    }

    /** Takes one event in. */
    public void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.Delivery delivery) {
            onDelivery(delivery);
        } else if (event instanceof TraceEvent.StateChanged changed) {
            onChange(changed.host(), changed.change());
        } else if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
            stopped.addAll(serversOf(fault.host()).keySet());
            idsByMachine.remove(fault.host());
        }
    }

    private void onChange(String host, StateChange change) {
        if (change instanceof SqlServerChange.TenantStarted started && isOurs.test(host)) {
            idsByName.put(started.name(), started.tenant());
            serversOf(host).put(started.name(), started.tenant());
        } else if (change instanceof SqlServerChange.TenantStopped ended && isOurs.test(host)) {
            ended(host, ended.name());
        } else if (change instanceof SqlServerChange.TenantCrashed failed && isOurs.test(host)) {
            // If its service is stopped before it is started again, it says nothing more.
            ended(host, failed.name());
        }
    }

    private void ended(String host, String server) {
        stopped.add(server);
        serversOf(host).remove(server);
    }

    private TreeMap<String, TenantId> serversOf(String host) {
        return idsByMachine.computeIfAbsent(host, first -> new TreeMap<>());
    }

    private void onDelivery(TraceEvent.Delivery delivery) {
        Object message = delivery.message();
        // Answers come through message adapters, which wrap them until the actor takes them.
        Object content = message instanceof AdaptMessage<?, ?> adapt ? adapt.message() : message;
        if (content instanceof ConnectProtocol.ToServer request) {
            checkRouted(request, delivery);
        }
        // Most that adapters wrap is none of these; whose it is, is asked last.
        boolean isWatched = content instanceof Replica.Execute
                || content instanceof BatchAnswer
                || content instanceof FlowProtocol.Setup;
        if (!isWatched || !isOurs.test(delivery.host())) {
            return;
        }
        if (content instanceof Replica.Execute execute) {
            checkAsked(execute.batch(), delivery);
        } else if (content instanceof BatchAnswer answer) {
            owner(delivery.host(), delivery.actor())
                    .ifPresent(tenant -> checkTold(tenant, answer, delivery));
        } else if (content instanceof FlowProtocol.Setup flow) {
            owner(delivery.host(), delivery.actor())
                    .ifPresent(tenant -> checkFlow(tenant, flow, delivery));
        }
    }

    /** No client may reach another virtual cluster than it has named. */
    private void checkRouted(ConnectProtocol.ToServer request, TraceEvent.Delivery delivery) {
        String asked = request.virtualCluster();
        if (!asked.isEmpty()
                && serverOf(delivery.actor())
                        .filter(name -> !name.equals(asked))
                        .isPresent()
                && isOurs.test(delivery.host())) {
            throw new InvariantViolation("a client of '" + asked + "' reached " + delivery.actor()
                    + " on " + delivery.host());
        }
    }

    /** No SQL server may be given work of another virtual cluster, or on another's keys. */
    private void checkFlow(TenantId tenant, FlowProtocol.Setup flow, TraceEvent.Delivery delivery) {
        checkCount++;
        if (!flow.tenant().equals(tenant)) {
            throw new InvariantViolation(
                    delivery.actor() + " of " + tenant + " was given work of " + flow.tenant());
        }
        for (Span span : flow.spec().spans()) {
            if (!tenant.isSystem()
                    && !keysOf(tenant).contain(span)
                    && !readers.maySee(tenant, span)) {
                throw new InvariantViolation(delivery.actor() + " of " + tenant
                        + " was given work on " + KeyPrinter.print(span));
            }
        }
    }

    /** No replica may be asked for another's keys. */
    private void checkAsked(BatchRequest batch, TraceEvent.Delivery delivery) {
        checkCount++;
        if (batch.tenant().isSystem()) {
            return;
        }
        Keys allowed = keysOf(batch.tenant());
        for (KvRequest request : batch.requests()) {
            // Where its ranges are it may only read.
            if (!allowed.own().contains(request.span())
                    && !allowed.spanConfigs().contains(request.span())
                    && !isSpanConfigLookup(request)
                    && !readers.mayAsk(batch.tenant(), request)
                    && !(request.isRead() && allowed.contain(request.span()))) {
                throw new InvariantViolation(batch.tenant() + " reached " + delivery.actor()
                        + " on " + delivery.host() + " for " + KeyPrinter.print(request.span())
                        + " with " + request.getClass().getSimpleName());
            }
        }
    }

    private static boolean isSpanConfigLookup(KvRequest request) {
        return request.equals(new KvRequest.Scan(TenantSpans.spanConfigLookup(), 1, false));
    }

    /** Whether a row is the addressing record of the range with the tenant's span configs. */
    private static boolean addressesSpanConfigs(Keys allowed, KvResponse.Row row) {
        return TenantSpans.spanConfigLookup().contains(row.key())
                && RangeCodec.descriptor(row.value(), RecordFormat.NEWEST)
                        .span()
                        .contains(allowed.spanConfigs());
    }

    /** No actor of a virtual cluster may be told another's keys. */
    private void checkTold(TenantId tenant, BatchAnswer answer, TraceEvent.Delivery delivery) {
        checkCount++;
        if (tenant.isSystem() || !(answer.reply() instanceof BatchReply.Ok ok)) {
            return;
        }
        Keys allowed = keysOf(tenant);
        for (KvResponse response : ok.responses()) {
            if (response instanceof KvResponse.Rows rows) {
                checkRows(tenant, allowed, rows.rows(), delivery);
            } else if (response instanceof KvResponse.Delta delta) {
                checkRows(tenant, allowed, delta.written(), delivery);
            }
        }
    }

    private void checkRows(
            TenantId tenant,
            Keys allowed,
            List<KvResponse.Row> rows,
            TraceEvent.Delivery delivery) {
        for (int i = 0; i < rows.size(); i++) {
            Key key = rows.get(i).key();
            if (!allowed.contain(key)
                    && !addressesSpanConfigs(allowed, rows.get(i))
                    && !readers.maySee(tenant, Span.of(key))) {
                throw new InvariantViolation(delivery.actor() + " of " + tenant + " was told of "
                        + KeyPrinter.print(key));
            }
        }
    }

    private Keys keysOf(TenantId tenant) {
        return keys.computeIfAbsent(tenant, Keys::of);
    }

    /** The virtual cluster an actor belongs to, if its path says so. */
    private Optional<TenantId> owner(String host, String actor) {
        return serverOf(actor)
                .map(name -> (stopped.contains(name) ? serversOf(host) : idsByName).get(name));
    }

    private static Optional<String> serverOf(String actor) {
        int begin = actor.indexOf(SERVERS);
        if (begin < 0) {
            return Optional.empty();
        }
        int from = begin + SERVERS.length();
        int end = actor.indexOf('/', from);
        return Optional.of(actor.substring(from, end < 0 ? actor.length() : end));
    }
}
