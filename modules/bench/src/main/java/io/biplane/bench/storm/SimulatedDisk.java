package io.biplane.bench.storm;

import io.biplane.raft.HardState;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.log.Entry;
import io.biplane.raft.membership.Configuration;
import io.biplane.raft.port.LogWrite;
import io.biplane.raft.port.RecoveredState;

import java.util.ArrayList;

/** What one replica finds when it starts again: its log, its hard state and its machine. */
final class SimulatedDisk {
    /** The entry before the log's first. */
    private record Start(long index, long term) {}

    private final ArrayList<Entry> entries = new ArrayList<>();
    private Start start = new Start(0, 0);
    private HardState hardState = HardState.INITIAL;
    private MachineState machine;

    /**
     * A new replica's disk.
     *
     * @param isFounder whether it is a voter from the beginning: the group's state begins past the
     *     log's beginning, so that newcomers need a snapshot ({@code RecoveredState.fresh})
     */
    SimulatedDisk(Configuration configuration, boolean isFounder) {
        if (isFounder) {
            start = new Start(10, 1);
            hardState = HardState.of(1, ReplicaId.NONE, 10);
        }
        machine = new MachineState(start.index(), start.term(), 0, 0, configuration);
    }

    MachineState machine() {
        return machine;
    }

    RecoveredState recovered() {
        return new RecoveredState(
                hardState,
                start.index(),
                start.term(),
                entries,
                machine.configuration(),
                machine.index());
    }

    /** Whether an entry is in the log. */
    boolean has(long index, long term) {
        long at = index - start.index() - 1;
        return at >= 0 && at < entries.size() && entries.get((int) at).term() == term;
    }

    /** Whether it has the term and the vote of a hard state. */
    boolean hasVote(HardState state) {
        return hardState.term() == state.term() && hardState.vote().equals(state.vote());
    }

    void apply(Entry entry) {
        machine = machine.apply(entry.index(), entry.term(), entry.payload());
    }

    void configure(Configuration configuration) {
        machine = machine.with(configuration);
    }

    void store(LogWrite write) {
        write.snapshot().ifPresent(snapshot -> {
            entries.clear();
            start = new Start(snapshot.index(), snapshot.term());
            machine = (MachineState) snapshot.data();
        });
        if (!write.entries().isEmpty()) {
            int kept = (int) (write.entries().firstIndex() - start.index() - 1);
            entries.subList(kept, entries.size()).clear();
            entries.addAll(write.entries());
        }
        hardState = write.hardState();
    }

    /** Forgets the log up to an entry; false when that has happened already. */
    boolean compact(long index, long term) {
        if (index <= start.index()) {
            return false;
        }
        entries.subList(0, (int) (index - start.index())).clear();
        start = new Start(index, term);
        return true;
    }
}
