package io.biplane.kvserver.replica;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.address.Locality;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.config.KvCostModel;
import io.biplane.kv.config.NodeView;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.kvserver.closed.ReceivedUpdates;
import io.biplane.kvserver.command.AppliedState;
import io.biplane.kvserver.fixture.KvCluster;
import io.biplane.kvserver.gossip.StoreCapacities;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.Promises;
import io.biplane.kvserver.liveness.SupportView;
import io.biplane.kvserver.load.RangeLoads;
import io.biplane.kvserver.load.RangeSizes;
import io.biplane.kvserver.lock.SplitLocks;
import io.biplane.kvserver.log.LogContents;
import io.biplane.kvserver.spanconfig.PlacementDefaults;
import io.biplane.raft.HardState;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.core.RaftCore;
import io.biplane.raft.log.EntrySlice;
import io.biplane.raft.message.RaftMessage;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.HeapEngine;
import io.biplane.storage.engine.WriteBatch;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A follower has promised to elect nobody but a leader that joined lately. Its process ends before
 * it has applied that joining: its rows do not name the leader, and the promise binds the next
 * process all the same.
 */
class PromiseAfterRestartTest {
    private static final Key KEY = KvCluster.key(0, 0);
    private static final ReplicaId SELF = ReplicaId.of(2);
    private static final ReplicaId OTHER = ReplicaId.of(3);
    private static final ReplicaId LEADER = ReplicaId.of(4);
    private static final NodeId LEADERS_NODE = new NodeId(4);
    private static final long TERM = BootstrapPlan.INITIAL_TERM + 1;
    private static final long EPOCH = 5;

    private final NodeView<SupportView> support = new NodeView<>(supporting());

    private static SupportView supporting() {
        SupportView.Support promise = new SupportView.Support(EPOCH, Timestamp.of(Long.MAX_VALUE));
        return new SupportView(Promises.NONE.with(LEADERS_NODE, promise), Promises.NONE);
    }

    @Test
    void when_theRowsDoNotNameTheLeader_then_theNextProcessElectsNobodyElse() {
        try (Simulation simulation = Simulation.builder().seed(1).build()) {
            List<ReplicaContext> booted = new ArrayList<>();
            simulation.addHost("n2", HostSpec.defaults()).boot(services -> {
                return Behaviors.setup(context -> {
                    booted.add(replica(services, context.getSystem().ignoreRef()));
                    return Behaviors.empty();
                });
            });
            simulation.runFor(1);

            RaftCore core = StartUp.of(booted.get(0), SELF, ReplicaOrigin.STORED, promised())
                    .start()
                    .core();
            assertThat(wouldVoteFor(core, OTHER)).isFalse();
            core.tick(KvCluster.SECONDS * 60);
            assertThat(core.hasWrite()).as("whether the promise is taken back").isFalse();

            // Once the store supports that leader no more, the replica is free.
            support.set(SupportView.EMPTY);
            core.supportChanged(KvCluster.SECONDS * 60);
            assertThat(wouldVoteFor(core, OTHER)).isTrue();
        }
    }

    /** The log as the former process left it. */
    private static LogContents promised() {
        return new LogContents(
                new HardState(TERM, LEADER, BootstrapPlan.INITIAL_INDEX, LEADER, EPOCH),
                Optional.of(LEADERS_NODE),
                BootstrapPlan.INITIAL_INDEX,
                BootstrapPlan.INITIAL_TERM,
                EntrySlice.EMPTY);
    }

    private static boolean wouldVoteFor(RaftCore core, ReplicaId candidate) {
        long nowNanos = KvCluster.SECONDS * 60;
        core.step(
                new RaftMessage.PreVoteRequest(
                        candidate,
                        SELF,
                        TERM + 1,
                        BootstrapPlan.INITIAL_INDEX,
                        BootstrapPlan.INITIAL_TERM),
                nowNanos);
        return core.takeReady(nowNanos).messages().stream()
                .anyMatch(message ->
                        message instanceof RaftMessage.PreVoteReply reply && reply.granted());
    }

    /** A replica whose rows are those of the founders, without the leader. */
    private ReplicaContext replica(HostServices services, ActorRef<Object> nobody) {
        RangeDescriptor founders = founders();
        Engine engine = HeapEngine.open(services.disk());
        WriteBatch.Builder rows = WriteBatch.builder();
        AppliedState applied =
                new AppliedState(BootstrapPlan.INITIAL_INDEX, BootstrapPlan.INITIAL_TERM, 0, 0);
        new RangeState(applied, founders, Optional.empty()).store(rows, RecordFormat.FIXED);
        engine.apply(rows.build());
        KvConfig config = KvConfig.defaults();
        NodeViews views = new NodeViews(
                new HybridClock(services::wallNanos, config.maxOffsetNanos()),
                new NodeView<>(new ClusterVersion(25, 2)),
                new NodeView<>(LivenessView.EMPTY),
                support,
                new StoreCapacities(),
                new NodeView<>(Optional.empty()),
                new LiveSettings(SettingsSnapshot.EMPTY),
                RecordFormat.FIXED);
        return new ReplicaContext(
                founders.id(),
                new ReplicaNode(
                        new ProcessIds(new NodeId(2), 2),
                        services,
                        engine,
                        new StoreSpans(),
                        new SplitLocks(),
                        new ReceivedUpdates(),
                        new RangeLoads(services, views.settings()),
                        new RangeSizes(engine),
                        views,
                        ReplicaSettings.of(
                                config, KvCostModel.defaults(), PlacementDefaults.STANDARD),
                        new ReplicaNode.Ports(
                                nobody.narrow(),
                                nobody.narrow(),
                                (range, messages) -> {},
                                new ClockDoor(views.clock(), services::emit, "raft"),
                                peer -> true,
                                new Unasked(),
                                ReplicaObserver.NONE)));
    }

    private static RangeDescriptor founders() {
        List<BootstrapPlan.Candidate> nodes = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            nodes.add(new BootstrapPlan.Candidate(new NodeId(node), Locality.UNKNOWN));
        }
        return BootstrapPlan.over(nodes).range(KEY, 3).build().rangeOf(KEY);
    }

    private static final class Unasked implements ReplicaNode.LivenessPort {
        @Override
        public void lookAround() {
            throw new AssertionError("nobody has an epoch lease");
        }

        @Override
        public void bumpEpoch(NodeId node, long epoch) {
            throw new AssertionError("nobody has an epoch lease");
        }

        @Override
        public void heartbeat() {
            throw new AssertionError("nobody has an epoch lease");
        }
    }
}
