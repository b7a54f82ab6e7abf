package io.biplane.testbed.observe;

import io.biplane.kernel.cpu.Cpu;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kvserver.change.NodeState;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.MachineUse;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * How machines fared over time: their liveness as the cluster saw it, disks, processors,
 * connections. A gap is a time without news.
 */
final class MachineLanes {
    /** Below this share of a machine's processors, or disk, little waits for them. Our choice. */
    private static final double BUSY_SHARE = 0.5;

    private static final Pattern NANOS = Pattern.compile("(?<=[nN]anos=)\\d+");

    private static final String STALLED = "STALLED";

    private final LaneRecorder liveness = new LaneRecorder(Lane.Kind.LIVENESS);

    private final LaneRecorder disks = new LaneRecorder(Lane.Kind.DISK);
    private final LaneRecorder processors = new LaneRecorder(Lane.Kind.PROCESSOR);
    private final UseRecorder uses = new UseRecorder();
    private final LaneRecorder connections = new LaneRecorder(Lane.Kind.CONNECTIONS);
    private final LaneRecorder backends = new LaneRecorder(Lane.Kind.BACKEND);
    /** Sync latency of a disk without a fault, as the trace tells it. */
    private final String usualSync;

    /** What was told last of each disk's sync latency; it holds during a stall, too. */
    private final Map<String, String> syncs = new TreeMap<>();

    private final Map<String, Integer> sessions = new TreeMap<>();
    /** CPU time of each machine at the last look. */
    private final Map<String, Long> chargedNanos = new TreeMap<>();
    /** Time each disk was at work until the last look. */
    private final Map<String, Long> movedNanos = new TreeMap<>();

    private long lookedAtNanos;

    MachineLanes(String usualSync) {
        this.usualSync = usualSync;
    }

    void change(long atNanos, String host, StateChange change) {
        if (change instanceof SqlServerChange.SessionOpened) {
            connected(atNanos, host, 1);
        } else if (change instanceof SqlServerChange.SessionClosed) {
            connected(atNanos, host, -1);
        } else if (change instanceof TestbedChange.BackendMarked marked) {
            marked(atNanos, marked);
        } else if (change instanceof TestbedChange.FaultHappened fault) {
            onFault(atNanos, host, fault);
        }
    }

    private void marked(long atNanos, TestbedChange.BackendMarked marked) {
        String subject = marked.node() + " for " + marked.virtualCluster();
        if (marked.isUp()) {
            backends.end(subject, "DOWN", atNanos);
        } else {
            backends.begin(subject, "DOWN", "", atNanos);
        }
    }

    private void onFault(long atNanos, String host, TestbedChange.FaultHappened fault) {
        switch (fault.fault()) {
            case "disk.stall" -> disks.begin(host, STALLED, "", atNanos);
            case "disk.release" -> {
                disks.end(host, STALLED, atNanos);
                synced(atNanos, host, syncs.getOrDefault(host, usualSync));
            }
            case "disk.sync_latency" -> {
                syncs.put(host, fault.detail());
                if (!disks.isHeldBy(host, STALLED)) {
                    synced(atNanos, host, fault.detail());
                }
            }
            case "host.kill", "host.power_off", "host.exit" ->
                connected(atNanos, host, -sessions.getOrDefault(host, 0));
            default -> {
                // The node's own lane has it, or nobody waits for it.
            }
        }
    }

    /** A disk that is not stalled completes syncs so fast from now on. */
    private void synced(long atNanos, String host, String latency) {
        disks.end(host, "SLOW", atNanos);
        if (!latency.equals(usualSync)) {
            disks.begin(host, "SLOW", milliseconds(latency) + " a sync", atNanos);
        }
    }

    /** The least and the greatest of the nanoseconds in a text. */
    private static String milliseconds(String latency) {
        long[] nanos = NANOS.matcher(latency)
                .results()
                .mapToLong(number -> Long.parseLong(number.group()))
                .sorted()
                .toArray();
        if (nanos.length == 0) {
            return latency;
        }
        String least = String.format(Locale.ROOT, "%.0f", nanos[0] / 1e6);
        String most = String.format(Locale.ROOT, "%.0f", nanos[nanos.length - 1] / 1e6);
        return (least.equals(most) ? "" : least + " to ") + most + " ms";
    }

    private void connected(long atNanos, String host, int more) {
        int count = Math.max(0, sessions.getOrDefault(host, 0) + more);
        sessions.put(host, count);
        connections.begin(host, String.valueOf(count), "", atNanos);
    }

    /**
     * What node liveness shows now, by node; a name that has gone was that of a node which has
     * moved.
     */
    void shown(long atNanos, Map<String, NodeState> states) {
        liveness.endAllBut(states.keySet(), atNanos);
        states.forEach((node, state) -> liveness.begin(node, state.name(), "", atNanos));
    }

    /** Looks how busy machines were since the last look. */
    void look(long atNanos, List<Host> hosts) {
        long nanos = atNanos - lookedAtNanos;
        uses.look(atNanos, hosts);
        for (Host host : hosts) {
            lookAtDisk(atNanos, host, nanos);
            Cpu cpu = host.cpu();
            long total = cpu.busyTotalNanos();
            long charged = total - chargedNanos.getOrDefault(host.name(), total);
            chargedNanos.put(host.name(), total);
            if (cpu.slowFactor() != 1) {
                String detail = BigDecimal.valueOf(cpu.slowFactor())
                                .setScale(2, RoundingMode.HALF_UP)
                                .stripTrailingZeros()
                                .toPlainString()
                        + " times slower";
                processors.begin(host.name(), "SLOW", detail, atNanos);
            } else if (nanos > 0 && charged >= BUSY_SHARE * nanos * cpu.workingCores()) {
                long percent = Math.min(100, charged * 100 / (nanos * cpu.workingCores()));
                processors.begin(
                        host.name(), "BUSY", percent / 10 * 10 + " % and more", lookedAtNanos);
            } else {
                processors.end(host.name(), "SLOW", lookedAtNanos);
                processors.end(host.name(), "BUSY", lookedAtNanos);
            }
        }
        lookedAtNanos = atNanos;
    }

    /** What is wrong with a disk is told before how busy it is. */
    private void lookAtDisk(long atNanos, Host host, long nanos) {
        String name = host.name();
        long total = host.disk().busyNanos();
        long moved = total - movedNanos.getOrDefault(name, total);
        movedNanos.put(name, total);
        if (disks.isHeldBy(name, STALLED) || disks.isHeldBy(name, "SLOW")) {
            return;
        }
        if (nanos > 0 && moved >= BUSY_SHARE * nanos) {
            long percent = Math.min(100, moved * 100 / nanos);
            disks.begin(name, "BUSY", percent / 10 * 10 + " % and more", lookedAtNanos);
        } else {
            disks.end(name, "BUSY", lookedAtNanos);
        }
    }

    List<MachineUse> uses(long endNanos) {
        return uses.uses(endNanos);
    }

    List<Lane> lanes(long endNanos) {
        List<Lane> lanes = new ArrayList<>();
        for (LaneRecorder recorder : List.of(liveness, disks, processors, connections, backends)) {
            lanes.addAll(recorder.lanes(host -> host, endNanos));
        }
        return lanes;
    }
}
