package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.Trace;
import io.biplane.kvserver.change.NodeState;
import io.biplane.kvserver.liveness.LivenessLearnt;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.settings.registry.LiveSettings;

import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * What node liveness shows nodes to be: the view of one who learns each record as soon as any node
 * does. What nodes tell of each other will not do: one that is cut off sees all others lapse.
 */
final class ShownStates {
    private final LongSupplier wallNanos;
    private LivenessView view = LivenessView.EMPTY;
    /** Of the node that has last brought news. */
    private Optional<LiveSettings> settings = Optional.empty();

    /** @param wallNanos the time by which records run out */
    ShownStates(LongSupplier wallNanos) {
        this.wallNanos = wallNanos;
    }

    /** Listens to the processes on some machines. */
    void watch(Trace trace, Predicate<String> isOwn) {
        trace.onRareMeasurement((host, measurement) -> {
            if (measurement instanceof LivenessLearnt learnt && isOwn.test(host)) {
                learn(learnt);
            }
        });
    }

    private void learn(LivenessLearnt learnt) {
        if (view.record(learnt.record().node()).map(learnt.record()::supersedes).orElse(true)) {
            view = view.with(learnt.record(), Timestamp.of(wallNanos.getAsLong()));
            settings = Optional.of(learnt.settings());
        }
    }

    /** Those that have a record. */
    Set<NodeId> nodes() {
        return view.records().keySet();
    }

    /**
     * A node serves before its first heartbeat has landed; until then nothing says that it is not
     * live.
     */
    NodeState of(NodeId node) {
        return view.record(node)
                .filter(record -> !record.expiration().isZero()
                        || record.membership() == Membership.DECOMMISSIONED)
                .flatMap(record -> settings)
                .map(known -> view.state(node, Timestamp.of(wallNanos.getAsLong()), known))
                .orElse(NodeState.LIVE);
    }
}
