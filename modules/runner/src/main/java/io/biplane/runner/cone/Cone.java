package io.biplane.runner.cone;

import io.biplane.runner.cone.CauseLog.Change;
import io.biplane.runner.cone.CauseLog.Ended;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * What led to something, as the numbers of messages and timers: the causal cone below its ends. A
 * chain ends at a timer that its predecessor has set, as heartbeats do, and for an operation before
 * the instant it was due.
 */
public final class Cone {
    /** Links of a chain that is bounded by nothing else. Our choice: two rounds of a protocol. */
    private static final int LINKS_MAX = 24;

    private final CauseLog log;
    private final Ends ends;
    private final BitSet chosen = new BitSet();

    Cone(CauseLog log, Ends ends) {
        this.log = log;
        this.ends = ends;
        for (Ended operation : ends.operations()) {
            long from = log.zeroNanos() + operation.fromNanos();
            for (int cause : operation.causes()) {
                choose(cause, from, Integer.MAX_VALUE);
            }
        }
        ends.causes().forEach(cause -> choose(cause, log.zeroNanos(), LINKS_MAX));
        for (Change change : changes()) {
            choose(change.cause(), log.zeroNanos(), LINKS_MAX);
        }
        addLosses();
    }

    /** Who led and served the ranges that an operation waited for, while it did. */
    private List<Change> changes() {
        List<Change> found = new ArrayList<>();
        for (Change change : log.changes()) {
            boolean isWaitedFor = ends.operations().stream()
                    .anyMatch(each -> change.atNanos() >= each.fromNanos()
                            && change.atNanos() <= each.untilNanos()
                            && change.range()
                                    .filter(each.operation().ranges()::contains)
                                    .isPresent());
            if (isWaitedFor) {
                found.add(change);
            }
        }
        return found;
    }

    private void choose(int last, long fromNanos, int linksMax) {
        Ancestry all = log.ancestry();
        int number = last;
        for (int links = 0; links < linksMax; links++) {
            if (number == 0 || chosen.get(number) || all.atNanos(number) < fromNanos) {
                return;
            }
            chosen.set(number);
            if (all.isPeriodic(number)) {
                return;
            }
            number = all.cause(number);
        }
    }

    /** What was lost has no effect, and is why nothing came of what led to it. */
    private void addLosses() {
        BitSet lost = log.ancestry().lost();
        for (int i = lost.nextSetBit(0); i >= 0; i = lost.nextSetBit(i + 1)) {
            if (chosen.get(log.ancestry().cause(i))) {
                chosen.set(i);
            }
        }
    }

    /**
     * An operation to be told.
     *
     * @param line of the history, from 1, in which it was invoked; 0 when it was never sent
     * @param endedLine the same of its end
     * @param ending in words that follow its name: {@code " is answered"}
     */
    public record Told(
            String client,
            String name,
            long dueAtNanos,
            long doneAtNanos,
            int line,
            int endedLine,
            String ending) {}

    /** The operations that it leads to; all of their loads, if these have at most so many. */
    public List<Told> operations(int countMax) {
        List<String> loads = ends.operations().stream().map(Ended::load).toList();
        List<Ended> all = log.operations().stream()
                .filter(each -> loads.contains(each.load()))
                .toList();
        return (all.size() <= countMax ? all : ends.operations())
                .stream()
                        .map(each -> new Told(
                                each.operation().client(),
                                each.operation().sample().operation(),
                                each.fromNanos(),
                                each.untilNanos(),
                                each.operation().line(),
                                each.operation().endedLine(),
                                log.ending(each)))
                        .toList();
    }

    CauseLog log() {
        return log;
    }

    Ends ends() {
        return ends;
    }

    boolean contains(int number) {
        return chosen.get(number);
    }

    /** When the first of it began, since the run's zero. */
    long fromNanos() {
        int first = chosen.nextSetBit(0);
        return first < 0 ? ends.untilNanos() : log.ancestry().atNanos(first) - log.zeroNanos();
    }

    /** Reads the rest out of the same run, which is made again for it. */
    public ConeReader reader() {
        return new ConeReader(this);
    }
}
