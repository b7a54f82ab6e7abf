package io.biplane.kvserver.bootstrap;

import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.address.Locality;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.spanconfig.PlacementDefaults;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which ranges a new cluster has, where their replicas live and what they hold. Every node works
 * out the same plan.
 *
 * @param seeds in key order, covering the keyspace without gap; or none
 */
public record BootstrapPlan(List<RangeSeed> seeds) {
    /**
     * Raft index of the state a seed stands for. Source: CockroachDB's {@code RaftInitialLogIndex}.
     */
    public static final long INITIAL_INDEX = 10;
    /** Raft term of that state. Source: CockroachDB's {@code RaftInitialLogTerm}. */
    public static final long INITIAL_TERM = 5;

    /** For a node that joined when the cluster had begun: it has no share of the plan. */
    public static final BootstrapPlan NONE = new BootstrapPlan(List.of());

    public BootstrapPlan {
        seeds = List.copyOf(seeds);
        Key covered = Key.MIN;
        for (RangeSeed seed : seeds) {
            if (!seed.descriptor().span().start().equals(covered)) {
                throw new IllegalArgumentException("gap or overlap between " + covered + " and "
                        + seed.descriptor().span());
            }
            covered = seed.descriptor().span().end();
        }
        if (!seeds.isEmpty() && !covered.equals(Key.MAX)) {
            throw new IllegalArgumentException("no range from " + covered + " on");
        }
    }

    /** The ranges that have a replica on the node, in key order. */
    public List<RangeSeed> on(NodeId node) {
        return seeds.stream().filter(seed -> seed.descriptor().isOn(node)).toList();
    }

    /** The range that holds the key. */
    public RangeDescriptor rangeOf(Key key) {
        for (RangeSeed seed : seeds) {
            if (seed.descriptor().span().contains(key)) {
                return seed.descriptor();
            }
        }
        throw new IllegalArgumentException("no range holds " + key);
    }

    /** What the cluster's processes are started with. */
    public PlacementDefaults placement() {
        return new PlacementDefaults(
                seeds.isEmpty()
                        ? PlacementDefaults.STANDARD.numReplicas()
                        : seeds.get(seeds.size() - 1).wantedVoters(),
                seeds.stream()
                        .filter(RangeSeed::isPinned)
                        .map(seed -> seed.descriptor().span())
                        .toList());
    }

    /** The span configs that the cluster begins with. */
    public SpanConfigs spanConfigs(SpanConfig defaults) {
        return SpanConfigs.of(
                defaults,
                seeds.stream()
                        .flatMap(seed -> seed.rows().stream())
                        .filter(row -> SpanConfigKeys.ALL.contains(row.key()))
                        .map(row -> new KvResponse.Row(row.key(), row.value()))
                        .toList());
    }

    /** A node that may take replicas, and where it stands. */
    public record Candidate(NodeId node, Locality place) {}

    /** A plan in the making over the given nodes: the system's ranges are in it from the start. */
    public static Builder over(List<Candidate> nodes) {
        return new Builder(nodes);
    }

    /** Collects splits, replication factors and rows; owned by one caller. */
    public static final class Builder {
        /**
         * Replicas of meta, liveness and system ranges. Source: docs/reference/operations.md §7.
         */
        private static final int SYSTEM_REPLICATION = 5;

        private final Placement placement;
        private final TreeMap<Key, Integer> replicationByStart = new TreeMap<>();
        /** Nodes of ranges that are not spread, by start. */
        private final TreeMap<Key, List<NodeId>> pinnedByStart = new TreeMap<>();

        private final TreeMap<Key, byte[]> rows = new TreeMap<>();

        private Builder(List<Candidate> nodes) {
            if (nodes.isEmpty()) {
                throw new IllegalArgumentException("a cluster needs a node");
            }
            placement = new Placement(nodes);
            range(Keyspace.META.start(), SYSTEM_REPLICATION);
            range(Keyspace.LIVENESS.start(), SYSTEM_REPLICATION);
            range(Keyspace.SYSTEM_LOCAL.start(), SYSTEM_REPLICATION);
            range(Keyspace.SYSTEM_TABLES.start(), SYSTEM_REPLICATION);
            range(Keyspace.TENANTS.start(), 3);
        }

        /**
         * Begins a range at {@code start}, which reaches to the next start.
         *
         * @param replication wanted number of replicas, odd; fewer nodes give the largest odd
         *     number they allow
         */
        public Builder range(Key start, int replication) {
            if (replication < 1 || replication % 2 == 0) {
                throw new IllegalArgumentException(
                        "replication factor must be odd: " + replication);
            }
            replicationByStart.put(start, replication);
            return this;
        }

        /**
         * Puts the replicas of the range that begins at {@code start} on these nodes, in place of
         * spreading them; others stay where they would be.
         *
         * @param nodes the preferred leaseholder first
         */
        public Builder pin(Key start, List<NodeId> nodes) {
            if (!replicationByStart.containsKey(start)) {
                throw new IllegalArgumentException("no range begins at " + start);
            }
            pinnedByStart.put(start, List.copyOf(nodes));
            return this;
        }

        /** Puts a row into whichever range holds the key. */
        public Builder row(Key key, byte[] value) {
            rows.put(key, value);
            return this;
        }

        /** The plan, with the meta records that address its ranges. */
        public BootstrapPlan build() {
            List<RangeDescriptor> descriptors = placement.balanced(
                    descriptors(),
                    range -> pinnedByStart.containsKey(range.span().start()));
            addSpanConfigs();
            rows.put(
                    Keyspace.LAST_RANGE_ID,
                    new ByteWriter(8).i64(descriptors.size()).toBytes());
            for (RangeDescriptor descriptor : descriptors) {
                // Every binary reads this form, whatever version the cluster begins at.
                rows.put(
                        MetaKeys.record(descriptor.span().end()),
                        RangeCodec.bytes(descriptor, RecordFormat.FIXED));
            }
            List<RangeSeed> seeds = new ArrayList<>(descriptors.size());
            for (RangeDescriptor descriptor : descriptors) {
                Span span = descriptor.span();
                List<RangeSeed.Row> held = new ArrayList<>();
                for (Map.Entry<Key, byte[]> row :
                        rows.subMap(span.start(), span.end()).entrySet()) {
                    held.add(new RangeSeed.Row(row.getKey(), row.getValue()));
                }
                seeds.add(new RangeSeed(
                        descriptor,
                        descriptor.replicas().get(0).node(),
                        pinnedByStart.containsKey(span.start()),
                        replicationByStart.get(span.start()),
                        held));
            }
            return new BootstrapPlan(seeds);
        }

        /** One record where the number of replicas changes, and one for each virtual cluster. */
        private void addSpanConfigs() {
            replicationByStart.forEach((start, replication) -> {
                Map.Entry<Key, Integer> before = replicationByStart.lowerEntry(start);
                if (before == null
                        || !before.getValue().equals(replication)
                        || start.equals(TenantKeys.prefixOf(start))) {
                    rows.put(
                            SpanConfigKeys.record(start),
                            ZoneConfig.EMPTY
                                    .with(ZoneField.NUM_REPLICAS, replication.toString())
                                    .bytes());
                }
            });
        }

        private List<RangeDescriptor> descriptors() {
            List<RangeDescriptor> descriptors = new ArrayList<>(replicationByStart.size());
            long id = 1;
            for (Map.Entry<Key, Integer> range : replicationByStart.entrySet()) {
                Key next = replicationByStart.higherKey(range.getKey());
                Span span = new Span(range.getKey(), next == null ? Key.MAX : next);
                List<NodeId> pinned = pinnedByStart.get(range.getKey());
                List<ReplicaDescriptor> replicas = replicas(
                        pinned == null
                                ? placement.choose((int) (id - 1), range.getValue())
                                : pinned);
                descriptors.add(new RangeDescriptor(
                        new RangeId(id), span, 1, replicas, replicas.size() + 1L));
                id++;
            }
            return descriptors;
        }

        private static List<ReplicaDescriptor> replicas(List<NodeId> nodes) {
            List<ReplicaDescriptor> replicas = new ArrayList<>(nodes.size());
            for (NodeId node : nodes) {
                replicas.add(new ReplicaDescriptor(
                        node, replicas.size() + 1L, ReplicaDescriptor.Type.VOTER));
            }
            return replicas;
        }
    }
}
