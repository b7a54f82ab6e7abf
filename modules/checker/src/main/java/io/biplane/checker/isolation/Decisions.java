package io.biplane.checker.isolation;

import io.biplane.checker.cycle.Automaton;
import io.biplane.checker.cycle.Cycle;
import io.biplane.checker.cycle.CycleSearch;
import io.biplane.checker.cycle.Graph;
import io.biplane.checker.cycle.Pattern;
import io.biplane.checker.history.Operation;
import io.biplane.checker.order.CycleRule;
import io.biplane.checker.order.Dependencies;
import io.biplane.checker.order.Refutation;
import io.biplane.checker.order.VersionOrders;
import io.biplane.checker.order.VersionedKey;
import io.biplane.checker.verdict.Anomaly;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which levels hold that nothing known for sure violates: whether the versions whose order is open
 * can be ordered as a level wants it. Mutable.
 */
final class Decisions {
    /** Edges looked at for the shortest cycle; beyond it any does. Our choice: a second. */
    private static final long CYCLE_BUDGET = 20_000_000L;

    private final List<Txn> transactions;
    private final Inference inference;
    private final Findings findings;
    private final Proofs proofs;
    private final List<Level> holding = new ArrayList<>();
    private final List<Level> open = new ArrayList<>();
    /** What is open of the level asked for. */
    private Optional<VersionOrders.Open> ofRequired = Optional.empty();

    Decisions(List<Txn> transactions, Inference inference, Findings findings, Proofs proofs) {
        this.transactions = transactions;
        this.inference = inference;
        this.findings = findings;
        this.proofs = proofs;
    }

    /** A level of which nobody will know, for another reason. */
    void leaveOpen(Level level) {
        open.add(level);
    }

    /**
     * Decides all levels: first the one that is asked for, then the strongest.
     *
     * @param budget for the level asked for; the others get less
     */
    void decide(Level required, VersionOrders.Budget budget) {
        List<Level> levels = new ArrayList<>(List.of(Level.values()));
        Collections.reverse(levels);
        levels.remove(required);
        levels.add(0, required);
        for (Level level : levels) {
            if (!open.contains(level) && !isSettled(level)) {
                VersionOrders.Budget own = level == required ? budget : budget.small();
                level.cycles().ifPresent(rule -> decide(level, rule, level == required, own));
            }
        }
        // A stronger level forbids more orders, so that one may be found sooner for it.
        open.removeIf(this::isSettled);
        ofRequired = ofRequired.filter(left -> !isSettled(required));
    }

    private boolean isSettled(Level level) {
        return isHolding(level) || findings.violated().stream().anyMatch(level::includes);
    }

    /** Whether some order of versions was found that a level allows. */
    boolean isHolding(Level level) {
        return holding.stream().anyMatch(stronger -> stronger.includes(level));
    }

    /** Levels of which nobody knows whether they hold. */
    List<Level> open() {
        return open;
    }

    /** What is open of the level asked for; empty if it is decided. */
    Optional<VersionOrders.Open> ofRequired() {
        return ofRequired;
    }

    private void decide(
            Level level, CycleRule rule, boolean isRequired, VersionOrders.Budget budget) {
        List<VersionedKey> keys = inference.open(rule, level.reads());
        // Cycles of all that is known have been looked for, but not of what just updates read.
        boolean isSearched = level.reads() == Inference.Reads.ALL;
        Dependencies known = keys.isEmpty() && isSearched
                ? new Dependencies(new Graph.Builder().build(0), 0, Edges.RW, Edges.WW, new long[0])
                : known(level, keys);
        if (!isSearched && !CycleSearch.isAcyclic(known.graph(), Edges.DATA)) {
            // Read committed holds, or this would not be asked: each cycle has an anti-dependency.
            Automaton any = Automaton.any(Edges.DATA);
            Cycle cycle = new CycleSearch(known.graph(), CYCLE_BUDGET)
                    .shortest(new Pattern(Edges.RW, any, any, 0))
                    .cycle()
                    .orElseThrow();
            findings.add(proofs.anomaly(cycle, "lost-update"));
            return;
        }
        VersionOrders.Answer answer = VersionOrders.of(known, keys, rule, budget);
        if (answer instanceof VersionOrders.Possible) {
            holding.add(level);
        } else if (answer instanceof VersionOrders.Impossible impossible) {
            findings.add(
                    impossible.forced().isEmpty()
                            ? allTried(level, rule, keys)
                            : proofs.anomaly(
                                    Refutation.of(known, keys, rule, impossible.forced()),
                                    keys,
                                    kind -> name(level, kind),
                                    Classes.of(rule, level.order())));
        } else if (answer instanceof VersionOrders.Open left) {
            open.add(level);
            if (isRequired) {
                ofRequired = Optional.of(left);
            }
        }
    }

    /** The edges that a level keeps. */
    private Dependencies known(Level level, List<VersionedKey> keys) {
        List<Txn> happened = transactions.stream().filter(inference::happened).toList();
        Graph.Builder builder = new Graph.Builder();
        int nodes = inference.addEdges(builder, level.reads(), transactions.size());
        if (level.order() == Edges.REALTIME) {
            nodes = Orders.addRealTime(builder, happened, nodes);
            // Clocks that may differ blur real time, not the order of a session.
            if (!Orders.areSessionsInRealTime(happened)) {
                nodes = Orders.addSessions(builder, happened, id -> true, nodes);
            }
        } else if (level.order() == Edges.SESSION) {
            nodes = Orders.addSessions(builder, happened, id -> true, nodes);
        }
        return new Dependencies(
                builder.build(nodes), transactions.size(), Edges.RW, Edges.WW, urgency(keys));
    }

    /** What was read until late may have been written late. */
    private long[] urgency(List<VersionedKey> keys) {
        long[] urgency = new long[transactions.size()];
        Arrays.setAll(urgency, this::begin);
        for (VersionedKey key : keys) {
            for (int v = 0; v < key.writers().length; v++) {
                int writer = key.writers()[v];
                for (int reader : key.readers()[v]) {
                    urgency[writer] = Math.max(urgency[writer], begin(reader));
                }
            }
        }
        return urgency;
    }

    private long begin(int transaction) {
        return transactions.get(transaction).operation().span().invokeIndex();
    }

    /** A cycle by anti-dependencies of updates alone says that one of them was lost. */
    private static String name(Level level, String kind) {
        return level.reads() == Inference.Reads.OF_UPDATES ? "lost-update" : kind;
    }

    /** Nothing is forced, but no order is possible. */
    private Anomaly allTried(Level level, CycleRule rule, List<VersionedKey> keys) {
        Set<Operation> operations = new LinkedHashSet<>();
        for (VersionedKey key : keys) {
            for (int v = 0; v < key.writers().length; v++) {
                operations.add(transactions.get(key.writers()[v]).operation());
                for (int reader : key.readers()[v]) {
                    operations.add(transactions.get(reader).operation());
                }
            }
        }
        List<Operation> all = List.copyOf(operations);
        String names = String.join(", ", keys.stream().map(VersionedKey::key).toList());
        return new Anomaly(
                name(level, Classes.of(rule, level.order())),
                "",
                "in whatever order the versions of " + names
                        + " were written, there is a cycle that " + level.word()
                        + " forbids; all orders were tried",
                all,
                Anomaly.lastEventOf(all));
    }
}
