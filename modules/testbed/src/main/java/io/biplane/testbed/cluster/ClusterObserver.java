package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.node.change.NodeChange;
import io.biplane.sqlserver.change.SqlServerChange;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Keeps, from the trace's state changes alone, who was last known to hold, lead and serve what. It
 * sees what a bystander with all logs in hand would; it asks no actor and changes nothing.
 */
final class ClusterObserver {
    private final TreeMap<RangeId, NodeId> leaseholders = new TreeMap<>();
    private final TreeMap<RangeId, NodeId> leaders = new TreeMap<>();
    /** The highest that were told of: a node that was away may tell of what is long another's. */
    private final TreeMap<RangeId, Long> sequences = new TreeMap<>();

    private final TreeMap<RangeId, Long> terms = new TreeMap<>();
    /** By machine. */
    private final TreeMap<String, NodeView> nodes = new TreeMap<>();
    /** Which node's process runs on a machine, or ran there last. */
    private final TreeMap<String, NodeId> ids = new TreeMap<>();

    private final Consumer<String> onProcessEnd;
    private final BiConsumer<String, NodeId> identified;

    /**
     * @param onProcessEnd told when a machine's process is gone, by whatever cause
     * @param identified told who has come to a machine
     */
    ClusterObserver(Consumer<String> onProcessEnd, BiConsumer<String, NodeId> identified) {
        this.identified = identified;
        this.onProcessEnd = onProcessEnd;
    }

    /**
     * How a process ended itself.
     *
     * @param isOverDisk else it was over its clock
     */
    record SelfEnd(String reason, long atNanos, boolean isOverDisk) {}

    /**
     * Why a process would not start, or go on.
     *
     * @param isOverDamage whether it has found a damaged record
     */
    record Refusal(String reason, boolean isOverDamage) {}

    /** What is known of one node's present process. */
    static final class NodeView {
        boolean isReady;
        DrainStage drain = DrainStage.NONE;
        Optional<Refusal> refusal = Optional.empty();
        /** Present when the last process ended itself, and the next one may fare better. */
        Optional<SelfEnd> selfEnd = Optional.empty();

        int sessions;
        /** The virtual clusters whose servers take connections. */
        final Set<String> served = new TreeSet<>();

        /** Why those of others have not started, by virtual cluster. */
        final Map<String, String> unserved = new TreeMap<>();

        void refuses(String reason) {
            refusal = Optional.of(new Refusal(reason, false));
        }

        /** A drain never goes back. */
        void reaches(DrainStage stage) {
            drain = isAtLeast(stage) ? drain : stage;
        }

        boolean isAtLeast(DrainStage stage) {
            return drain.compareTo(stage) >= 0;
        }
    }

    /** How far the drain of a process is; in order. */
    enum DrainStage {
        NONE,
        ASKED,
        ENTERED,
        DONE
    }

    void onEvent(TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed) {
            onChange(changed.host(), changed.atNanos(), changed.change());
        } else if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
            if (nodes.containsKey(fault.host())) {
                forget(fault.host());
                onProcessEnd.accept(fault.host());
            }
        }
    }

    private void onChange(String host, long atNanos, StateChange change) {
        NodeView view = nodes.get(host);
        if (view == null) {
            return; // a client's machine
        }
        if (change instanceof KvServerChange.ClusterRefused refused) {
            view.refuses(refused.reason());
        } else if (change instanceof KvServerChange ranges) {
            id(host).ifPresent(node -> onRangeChange(node, ranges));
        } else if (change instanceof SqlServerChange server) {
            onServerChange(view, server);
        } else if (change instanceof NodeChange.NodeJoined joined) {
            identify(host, joined.node());
        } else if (change instanceof NodeChange.NodeMoved moved) {
            identify(host, moved.node());
        } else if (change instanceof NodeChange process) {
            onNodeChange(view, atNanos, process);
        }
    }

    /** A machine is there, for the node of that id or for whoever will run on it. */
    void add(String host, Optional<NodeId> node) {
        nodes.put(host, new NodeView());
        node.ifPresent(id -> ids.put(host, id));
    }

    /** A node is where its disk is, also before a process has begun there. */
    void diskMoved(String from, String to) {
        id(from).ifPresent(node -> identify(to, node));
    }

    private void identify(String host, NodeId node) {
        ids.values().removeIf(node::equals);
        ids.put(host, node);
        identified.accept(host, node);
    }

    /** Who runs on a machine, or ran there last; empty while nobody has. */
    Optional<NodeId> id(String host) {
        return Optional.ofNullable(ids.get(host));
    }

    /** Where a node runs, or ran last; empty when another one has taken its machine. */
    Optional<String> hostOf(NodeId node) {
        for (Map.Entry<String, NodeId> entry : ids.entrySet()) {
            if (entry.getValue().equals(node)) {
                return Optional.of(entry.getKey());
            }
        }
        return Optional.empty();
    }

    private void onRangeChange(NodeId node, KvServerChange change) {
        if (change instanceof KvServerChange.LeaderElected elected) {
            if (terms.merge(elected.range(), elected.term(), Math::max) == elected.term()) {
                leaders.put(elected.range(), node);
            }
        } else if (change instanceof KvServerChange.LeaderSteppedDown ended) {
            leaders.remove(ended.range(), node);
        } else if (change instanceof KvServerChange.LeaseAcquired acquired) {
            if (sequences.merge(acquired.range(), acquired.sequence(), Math::max)
                    == acquired.sequence()) {
                leaseholders.put(acquired.range(), node);
            }
        } else if (change instanceof KvServerChange.LeaseExpired expired) {
            leaseholders.remove(expired.range(), node);
        } else if (change instanceof KvServerChange.LeaseTransferred handed) {
            // The next holder may not have heard of it yet.
            leaseholders.replace(handed.range(), node, handed.to());
        }
    }

    private void onServerChange(NodeView view, SqlServerChange change) {
        if (change instanceof SqlServerChange.SessionOpened) {
            view.sessions++;
        } else if (change instanceof SqlServerChange.SessionClosed) {
            view.sessions--;
        } else if (change instanceof SqlServerChange.TenantStarted started) {
            view.served.add(started.name());
            view.unserved.remove(started.name());
        } else if (change instanceof SqlServerChange.ServerRefused refused) {
            view.unserved.put(refused.virtualCluster(), refused.reason());
        } else if (change instanceof SqlServerChange.TenantStopped stopped) {
            view.served.remove(stopped.name());
        } else if (change instanceof SqlServerChange.TenantCrashed crashed) {
            view.served.remove(crashed.name());
        }
    }

    private void onNodeChange(NodeView view, long atNanos, NodeChange change) {
        if (change instanceof NodeChange.NodeBooted) {
            view.isReady = true;
            view.refusal = Optional.empty();
        } else if (change instanceof NodeChange.EndedOverClock ended) {
            endedItself(view, new SelfEnd(ended.reason(), atNanos, false));
        } else if (change instanceof NodeChange.NodeDrainEntered) {
            view.reaches(DrainStage.ENTERED);
        } else if (change instanceof NodeChange.DrainDone) {
            view.reaches(DrainStage.DONE);
        } else if (change instanceof NodeChange.BinaryRefused refused) {
            view.refuses(refused.reason());
        } else if (change instanceof NodeChange.EndedOverDisk ended && ended.isPassing()) {
            endedItself(view, new SelfEnd(ended.reason(), atNanos, true));
        } else if (change instanceof NodeChange.EndedOverDisk ended) {
            view.refusal = Optional.of(new Refusal(ended.reason(), true));
        } else if (change instanceof NodeChange.DiskRefused refused) {
            view.refuses(refused.reason());
        }
    }

    /** Another process may fare better, once what was wrong is over. */
    private static void endedItself(NodeView view, SelfEnd end) {
        view.selfEnd = Optional.of(end);
        if (!view.isReady) {
            view.refuses(end.reason());
        }
    }

    /**
     * The process is gone: what it held in memory is no more; leases and leaderships are for others
     * to take over.
     */
    private void forget(String host) {
        NodeView view = view(host);
        view.isReady = false;
        view.drain = DrainStage.NONE;
        view.sessions = 0;
        view.served.clear();
        view.unserved.clear();
        id(host).ifPresent(node -> leaders.values().removeIf(node::equals));
    }

    NodeView view(String host) {
        return nodes.get(host);
    }

    Optional<NodeId> leaseholder(RangeId range) {
        return Optional.ofNullable(leaseholders.get(range));
    }

    Optional<NodeId> leader(RangeId range) {
        return Optional.ofNullable(leaders.get(range));
    }

    int leases(NodeId node) {
        return count(leaseholders, node);
    }

    int leaders(NodeId node) {
        return count(leaders, node);
    }

    private static int count(Map<RangeId, NodeId> holders, NodeId node) {
        int count = 0;
        for (NodeId holder : holders.values()) {
            if (holder.equals(node)) {
                count++;
            }
        }
        return count;
    }
}
