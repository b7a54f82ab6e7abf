package io.biplane.kvserver.truth;

import io.biplane.raft.truth.Truth;
import io.biplane.raft.truth.TruthOptions;
import io.biplane.raft.truth.TruthTable;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/** The tables of {@code biplane truth}: those of the Raft core, then those of the whole stack. */
@NullMarked
public final class StackTruth {
    private StackTruth() {}

    public static List<TruthTable> tables(TruthOptions options) {
        List<TruthTable> tables = new ArrayList<>(Truth.tables(options));
        tables.add(StackElections.table(options));
        tables.add(StackOutages.table(options));
        return tables;
    }
}
