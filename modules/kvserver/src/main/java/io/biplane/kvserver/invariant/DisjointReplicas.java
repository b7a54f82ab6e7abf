package io.biplane.kvserver.invariant;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.KeyPrinter;

import org.jspecify.annotations.NullMarked;

import java.util.Map;
import java.util.TreeMap;

/** Checks that the replicas of one store never overlap. */
@NullMarked
final class DisjointReplicas {
    private final NodeId node;
    private final TreeMap<Key, RangeDescriptor> byStart = new TreeMap<>();
    private final TreeMap<RangeId, Key> starts = new TreeMap<>();

    DisjointReplicas(NodeId node) {
        this.node = node;
    }

    void holds(RangeDescriptor range) {
        release(range.id());
        Map.Entry<Key, RangeDescriptor> before = byStart.lowerEntry(range.span().end());
        if (before != null && before.getValue().span().overlaps(range.span())) {
            throw new InvariantViolation(node + " holds " + describe(range)
                    + ", which overlaps its " + describe(before.getValue()));
        }
        byStart.put(range.span().start(), range);
        starts.put(range.id(), range.span().start());
    }

    void release(RangeId range) {
        Key start = starts.remove(range);
        if (start != null) {
            byStart.remove(start);
        }
    }

    private static String describe(RangeDescriptor range) {
        return range.id() + " " + KeyPrinter.print(range.span());
    }
}
