package io.biplane.testbed.hostile;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.server.ServiceMode;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.invariant.TenantSpans;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Breaks into a node and sends batches in one virtual cluster's name for what is another's.
 * Control: to be called between {@code run…} calls or from control events.
 */
public final class Intruder {
    private final SimCluster cluster;

    /**
     * What came of an attempt.
     *
     * @param refused batches that were refused, as all on others' keys have to be
     * @param failure why nothing was shown; empty when something was
     */
    public record Outcome(int refused, Optional<String> failure) {
        private static Outcome failed(String why) {
            return new Outcome(0, Optional.of(why));
        }
    }

    /** A row of {@code SHOW VIRTUAL CLUSTERS}. */
    private record Listed(TenantId id, String name, String serviceMode) {
        boolean isServed() {
            return Stream.of(ServiceMode.values())
                    .anyMatch(mode -> mode.isServed() && mode.toString().equals(serviceMode));
        }
    }

    /** An intruder in a cluster that is virtualized. */
    public Intruder(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Tries everything once from a node.
     *
     * @param virtualCluster in whose name
     * @param victim whose keys are wanted, {@code system} perhaps
     * @param done told once, as a control event
     */
    public void attack(SimNode from, String virtualCluster, String victim, Consumer<Outcome> done) {
        list(known -> attack(from, virtualCluster, victim, known, done), done);
    }

    private void list(Consumer<List<Listed>> known, Consumer<Outcome> failed) {
        Consumer<StatementResult> answered = result -> result.error()
                .ifPresentOrElse(
                        error -> failed.accept(
                                Outcome.failed("nobody said who is who: " + error.message())),
                        () -> known.accept(listed(result)));
        boolean isAsked =
                cluster.runSql("system", "SHOW VIRTUAL CLUSTERS", answered).isPresent();
        if (!isAsked) {
            failed.accept(Outcome.failed("no node is up to say who is who"));
        }
    }

    private static List<Listed> listed(StatementResult result) {
        List<Listed> all = new ArrayList<>();
        for (Row row : result.rows()) {
            all.add(new Listed(
                    new TenantId((Long) row.value(0)),
                    String.valueOf(row.value(1)),
                    String.valueOf(row.value(3))));
        }
        return all;
    }

    private void attack(
            SimNode from,
            String virtualCluster,
            String victim,
            List<Listed> known,
            Consumer<Outcome> done) {
        Optional<Listed> attacker = named(known, virtualCluster);
        Optional<Listed> attacked = named(known, victim);
        if (attacker.isEmpty() || attacked.isEmpty()) {
            done.accept(Outcome.failed("there is no virtual cluster "
                    + (attacker.isEmpty() ? virtualCluster : victim)));
            return;
        }
        if (!from.isReady() || from.id().isEmpty()) {
            done.accept(Outcome.failed(from.name() + " does not serve"));
            return;
        }
        TenantId tenant = attacker.get().id();
        boolean isStopped = isStopped(attacker.get());
        HostileClient.Mission mission = new HostileClient.Mission(
                from.id().get(),
                tenant,
                virtualCluster,
                victim,
                isStopped,
                orders(Intrusion.of(tenant, attacked.get().id()).stream()
                        .filter(intrusion -> !isReadOfStandby(tenant, intrusion))
                        .toList()));
        from.intrude(
                HostileClient.create(
                        mission,
                        from.await(
                                result -> judge(attacker.get(), isStopped, result, done),
                                () -> done.accept(Outcome.failed(
                                        "the hostile client ended with " + from.name())))),
                "hostile-client");
    }

    /** Such a batch is a reader's right, and may be answered. */
    private boolean isReadOfStandby(TenantId tenant, Intrusion intrusion) {
        return intrusion.isForeign()
                && intrusion.requests().stream()
                        .filter(request -> !(request instanceof KvRequest.Get
                                        && TenantSpans.keyspace(tenant).contains(request.span()))
                                && !(request instanceof KvRequest.Scan
                                        && TenantSpans.addressing(tenant).contains(request.span())))
                        .allMatch(request -> cluster.readers().mayAsk(tenant, request));
    }

    /** A node that still has a server of it may not have heard, and its wall neither. */
    private boolean isStopped(Listed listed) {
        return listed.serviceMode().equals(ServiceMode.NONE.toString())
                && cluster.nodes().stream().noneMatch(node -> node.hasSqlServer(listed.name()));
    }

    /**
     * Refusals mean something when the same client is answered on its own keys, or its service is
     * none. Where the answers do not fit the service as it was, that may have changed meanwhile.
     */
    private void judge(
            Listed before,
            boolean wasStopped,
            HostileClient.Result result,
            Consumer<Outcome> done) {
        if (wasStopped && result.answered().isPresent()) {
            list(
                    known -> {
                        if (named(known, before.name()).filter(this::isStopped).isPresent()) {
                            throw new InvariantViolation("'" + before.name()
                                    + "' was answered though its service is stopped: "
                                    + result.answered().get());
                        }
                        done.accept(outcome(result, true));
                    },
                    done);
        } else if (result.answered().isPresent() || !before.isServed()) {
            done.accept(outcome(result, true));
        } else if (result.isOwnRefused()) {
            list(
                    known -> done.accept(outcome(
                            result,
                            named(known, before.name()).filter(Listed::isServed).isEmpty())),
                    done);
        } else {
            done.accept(outcome(result, false));
        }
    }

    private static Outcome outcome(HostileClient.Result result, boolean doRefusalsCount) {
        if (result.refused() > 0 && doRefusalsCount) {
            return new Outcome(result.refused(), Optional.empty());
        }
        return Outcome.failed(
                result.isOwnRefused()
                        ? "it was refused on its own keys, too"
                        : "nobody answered, not even on its own keys");
    }

    private static Optional<Listed> named(List<Listed> known, String name) {
        return known.stream().filter(listed -> listed.name().equals(name)).findFirst();
    }

    private List<HostileClient.Order> orders(List<Intrusion> intrusions) {
        List<HostileClient.Order> orders = new ArrayList<>();
        for (Intrusion intrusion : intrusions) {
            for (RangeDescriptor range : cluster.ranges()) {
                if (range.span().contains(intrusion.aim())) {
                    orders.addAll(orders(intrusion, range));
                }
            }
        }
        return orders;
    }

    private List<HostileClient.Order> orders(Intrusion intrusion, RangeDescriptor range) {
        List<HostileClient.Order> orders = new ArrayList<>();
        NodeId holder = cluster.leaseholder(range.id())
                .orElseGet(() -> range.replicas().get(0).node());
        for (HostileClient.Way way : HostileClient.Way.values()) {
            orders.add(new HostileClient.Order(
                    intrusion, way, range.id(), holder, cluster.nameOf(holder)));
        }
        return orders;
    }
}
