package io.biplane.cli.inspect;

import io.biplane.base.random.Decision;
import io.biplane.base.random.DrawOverride;
import io.biplane.cli.flags.InspectFlags;
import io.biplane.report.console.TraceLine;
import io.biplane.testbed.result.Decided;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Prints the decisions of the streams that {@code replay --decisions} names. */
final class DecisionList implements Decided.Reader {
    private static final String ALL = "all";

    private final List<String> names;
    private final long fromNanos;
    private final long untilNanos;
    private final Consumer<String> lines;
    /** Names of which no stream has drawn so far. */
    private final SortedSet<String> silent;
    /** First words of the streams that have drawn. */
    private final SortedSet<String> known = new TreeSet<>();

    DecisionList(InspectFlags flags, Consumer<String> lines) {
        this.names = flags.streams();
        this.fromNanos = flags.hasBeginning() ? flags.fromNanos() : Long.MIN_VALUE;
        this.untilNanos = flags.untilNanos();
        this.lines = lines;
        this.silent = new TreeSet<>(names);
    }

    @Override
    public boolean wants(Decision decision) {
        known.add(decision.stream().split("\\.", 2)[0]);
        List<String> naming = names.stream()
                .filter(name -> name.equals(ALL) || DrawOverride.isNameOf(name, decision.stream()))
                .toList();
        naming.forEach(silent::remove);
        return !naming.isEmpty();
    }

    @Override
    public void decided(Decided decided) {
        if (decided.atNanos() >= fromNanos && decided.atNanos() <= untilNanos) {
            lines.accept(TraceLine.of(decided));
        }
    }

    /** A sentence for each name that has listed nothing because it means nothing here. */
    List<String> unknown() {
        return silent.stream()
                .map(name -> "no stream '" + name
                        + "' made a random choice; the names of those that did begin with "
                        + String.join(", ", known))
                .toList();
    }
}
