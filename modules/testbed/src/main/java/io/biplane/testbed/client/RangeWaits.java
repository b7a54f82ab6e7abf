package io.biplane.testbed.client;

import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.Stage;
import io.biplane.kernel.trace.StageListener;
import io.biplane.kv.change.Asked;
import io.biplane.kv.change.KvStage;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.sqlserver.session.Given;
import io.biplane.sqlserver.session.StatementId;
import io.biplane.sqlserver.transaction.KvPort;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.RangeUse;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the ranges that each client's running operation uses, and how long it waits on each.
 *
 * <p>While a batch of the operation is unfinished, the operation waits on the range of its oldest
 * unanswered request, which includes one that has no replica to go to. Between two attempts it
 * waits on the range that answered last, and before the first on the meta range.
 */
@NullMarked
final class RangeWaits implements StageListener {
    private final SimClusters clusters;
    private final Map<String, Running> byClient = new LinkedHashMap<>();

    /** By host. The hosts of a cluster share one, because ids are unique only within a cluster. */
    private final Map<String, Site> sites = new LinkedHashMap<>();

    /** @param senders the operation of each unfinished batch and of each flow, by its id */
    private record Site(String host, Map<Object, Running> senders, Map<RangeId, String> names) {
        String nameOf(RangeId range) {
            return names.computeIfAbsent(range, id -> SimClusters.beside(host, id));
        }
    }

    private record Request(Object batch, String range, boolean isSent) {}

    RangeWaits(SimClusters clusters) {
        this.clusters = clusters;
    }

    /** A client sends an operation for the first time. */
    void begins(String client) {
        Running last = byClient.put(client, new Running());
        if (last != null) {
            last.forgetRequests();
        }
    }

    @Override
    public void reached(long atNanos, String host, Stage stage, Object request, Object about) {
        if (stage instanceof KvStage step) {
            Site site = siteOf(host);
            Running sender = site.senders().get(request);
            if (sender != null) {
                sender.account(atNanos);
                sender.onBatch(step, request, about, site);
            }
        } else if (stage == SqlStage.BATCH || stage == SqlStage.FLOW) {
            Site site = siteOf(host);
            Running sender = senderOf(about, site);
            if (sender != null) {
                sender.sends(request, site);
            }
        } else if (stage == ClientStage.CONNECT && byClient.get(request) instanceof Running left) {
            // Its old session may go on, but the client no longer waits for that.
            left.account(atNanos);
            left.forgetRequests();
        }
    }

    private @Nullable Running senderOf(Object id, Site site) {
        return switch (id) {
            case StatementId statement -> byClient.get(statement.client());
            case Given given -> byClient.get(given.statement().client());
            default -> site.senders().get(id);
        };
    }

    private Site siteOf(String host) {
        Site site = sites.get(host);
        if (site == null) {
            site = sites.values().stream()
                    .filter(other ->
                            SimClusters.nameIn(other.host()).equals(SimClusters.nameIn(host)))
                    .findFirst()
                    .orElseGet(() -> new Site(host, new LinkedHashMap<>(), new LinkedHashMap<>()));
            sites.put(host, site);
        }
        return site;
    }

    /**
     * The ranges of a client's operation that ends now. It counts for the range on which it spent
     * at least half of its time since it was sent, and for one that refused it as unavailable. A
     * quick error that a range answered with, such as a conflict, counts for none.
     *
     * @param doneAtNanos since the run's zero
     * @param error SQLSTATE and text; empty if it ended ok
     */
    RangeUse of(
            ClientConfig client,
            Pending pending,
            long doneAtNanos,
            Samples.Outcome outcome,
            String error) {
        Running running = byClient.get(client.name());
        if (running == null || !pending.wasSent()) {
            return RangeUse.NONE;
        }
        running.account(client.zeroNanos() + doneAtNanos);
        String longest = "";
        long nanos = 0;
        for (Map.Entry<String, Long> wait : running.nanosByRange.entrySet()) {
            if (longest.isEmpty() || wait.getValue() > nanos) {
                longest = wait.getKey();
                nanos = wait.getValue();
            }
        }
        boolean isOk = outcome == Samples.Outcome.OK;
        boolean wasHeldUp = 2 * nanos >= doneAtNanos - pending.firstSentAtNanos()
                && (isOk || !running.batches.isEmpty() || nanos >= Silences.OUTAGE_NANOS_MIN);
        return new RangeUse(
                isOk ? List.copyOf(running.nanosByRange.keySet()) : List.of(),
                wasHeldUp || error.contains(KvPort.UNAVAILABLE) ? longest : "",
                pending.firstSentAtNanos());
    }

    /** An operation that was sent. */
    private final class Running {
        /** Has an entry for every range that was asked. */
        private final Map<String, Long> nanosByRange = new LinkedHashMap<>(4);

        /** The unfinished ones that a kv-client has taken. */
        private final List<Object> batches = new ArrayList<>(2);

        /** Oldest first. */
        private final List<Request> unanswered = new ArrayList<>(2);

        /** Its keys in {@link Site#senders}. */
        private final List<Object> sent = new ArrayList<>(2);

        private @Nullable Site site;

        /** Empty if no range has answered since the newest batch began. */
        private String answeredLast = "";

        /** Up to here the time is in {@link #nanosByRange}. */
        private long accountedAtNanos;

        void sends(Object id, Site from) {
            if (site != from) {
                forgetRequests();
                site = from;
            }
            from.senders().put(id, this);
            sent.add(id);
        }

        void onBatch(KvStage stage, Object batch, Object about, Site at) {
            switch (stage) {
                case ROUTE -> {
                    batches.add(batch);
                    answeredLast = "";
                }
                case UNREACHABLE -> {
                    String range = at.nameOf((RangeId) about);
                    nanosByRange.putIfAbsent(range, 0L);
                    unanswered.add(new Request(batch, range, false));
                }
                case ASK -> {
                    String range = at.nameOf(((Asked) about).range());
                    nanosByRange.putIfAbsent(range, 0L);
                    unanswered.remove(new Request(batch, range, false));
                    unanswered.add(new Request(batch, range, true));
                }
                case ANSWERED -> {
                    answeredLast = at.nameOf(((Asked) about).range());
                    unanswered.remove(new Request(batch, answeredLast, true));
                }
                case FINISHED -> {
                    batches.remove(batch);
                    unanswered.removeIf(request -> request.batch().equals(batch));
                    sent.remove(batch);
                    if (!sent.contains(batch)) {
                        at.senders().remove(batch);
                    }
                }
            }
        }

        void account(long nowNanos) {
            if (site != null && !batches.isEmpty() && nowNanos > accountedAtNanos) {
                String range = unanswered.isEmpty()
                        ? answeredLast
                        : unanswered.getFirst().range();
                nanosByRange.merge(
                        range.isEmpty()
                                ? site.nameOf(
                                        clusters.of(site.host()).metaRange().id())
                                : range,
                        nowNanos - accountedAtNanos,
                        Long::sum);
            }
            accountedAtNanos = Math.max(accountedAtNanos, nowNanos);
        }

        void forgetRequests() {
            if (site != null) {
                for (Object id : sent) {
                    site.senders().remove(id, this);
                }
            }
            sent.clear();
            batches.clear();
            unanswered.clear();
        }
    }
}
