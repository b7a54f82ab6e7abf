package io.biplane.testbed.result;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Something that was done to the simulated clusters from outside, as it happened.
 *
 * @param step id of the step that did it
 * @param action what it did
 * @param label for people, with the nodes it came down to: {@code drain n3}
 * @param sides the machines that it came down to, of nodes and of clients: one list, or one for
 *     each side of a fault of links, or for where a node moves from and to; none when it names no
 *     machine or found nobody
 * @param lasting whether it is a fault or operation with a beginning and an end, drawn as a band;
 *     else a moment
 * @param fromNanos when it began
 * @param untilNanos when it was complete; empty: not before the end of the run
 * @param healedNanos when its fault ended, if the step lasted beyond that: it is complete when the
 *     nodes serve again whose processes the fault has ended
 */
public record FaultWindow(
        String step,
        Action action,
        String label,
        List<List<String>> sides,
        boolean lasting,
        long fromNanos,
        OptionalLong untilNanos,
        OptionalLong healedNanos) {
    /** Our choice: what is over so soon is one line of a report. */
    private static final long MOMENT_NANOS_MAX = 1_000_000_000L;

    private static final Pattern READING = Pattern.compile("[^:]*: (?i:SELECT|SHOW|EXPLAIN)");

    public FaultWindow {
        sides = sides.stream().map(List::copyOf).toList();
    }

    /** Id of the step as it is written: the same for all its firings. */
    public String group() {
        return step.split("#", 2)[0];
    }

    /**
     * A kind of thing to do to a cluster.
     *
     * @param verb word for it: {@code slow_disk}
     * @param isFault whether it is something that goes wrong; else it is a part of somebody's work
     * @param heals whether its end is called a healing
     * @param subject what it is done to, as far as causes depend on that
     * @param delayNanos about how long it holds up one request that it meets: 0 for not by itself,
     *     {@link #STOPS} for as long as it lasts
     * @param clock how it sets a clock wrong
     * @param damaged the store that it damages, by the name under which a node finds that
     * @param mayEndServer whether it can be why an SQL server of its nodes has ended
     * @param mayEndProcess the same of their processes
     */
    public record Action(
            String verb,
            boolean isFault,
            boolean heals,
            Subject subject,
            long delayNanos,
            ClockError clock,
            Optional<String> damaged,
            boolean mayEndServer,
            boolean mayEndProcess) {
        /** Lets nothing pass. */
        public static final long STOPS = Long.MAX_VALUE;

        /** One that lets nothing pass. */
        public Action(String verb, boolean isFault, boolean heals, Subject subject) {
            this(
                    verb,
                    isFault,
                    heals,
                    subject,
                    STOPS,
                    ClockError.NONE,
                    Optional.empty(),
                    true,
                    true);
        }

        /** Whether it harms what a disk holds, and not its speed: that outlasts it. */
        public boolean isDamage() {
            return subject == Subject.DISK && delayNanos == 0;
        }
    }

    /**
     * What is done to a clock.
     *
     * @param jumpNanos how far it moves at once; negative: back
     * @param driftPpm how much faster it runs; negative: slower
     */
    public record ClockError(long jumpNanos, double driftPpm) {
        /** Nothing. */
        public static final ClockError NONE = new ClockError(0, 0);
    }

    /** What is acted on. */
    public enum Subject {
        /** A node or its process. */
        NODE,
        /** The way between machines, on which messages are lost or held. */
        LINK,
        /** How long that way takes; nothing is lost. */
        LATENCY,
        /** A machine's disk. */
        DISK,
        /** How fast a process works, or whether it does at all. */
        PROCESSOR,
        /** One actor of a process, which takes no message. */
        ACTOR,
        /** A range, whose lease or leadership is to go to a node. */
        RANGE,
        /** A machine's clock, which is set wrong. */
        CLOCK,
        /** A virtual cluster, by a SQL statement that names no machine. */
        VIRTUAL_CLUSTER
    }

    /** Whether it only names an instant. */
    public boolean isMark() {
        return action.verb().equals("mark");
    }

    /** Whether it is a statement that begins as a query does, which is taken to change nothing. */
    public boolean onlyReads() {
        return action.subject() == Subject.VIRTUAL_CLUSTER
                && READING.matcher(label).lookingAt();
    }

    /** Those of all sides, in their order. */
    public List<String> machines() {
        return sides.stream().flatMap(List::stream).distinct().toList();
    }

    /** Whether a machine is on one of its sides. */
    public boolean names(String machine) {
        for (List<String> side : sides) {
            if (side.contains(machine)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether two machines are on different sides; of a step with one side, whether either is on
     * it.
     */
    public boolean isBetween(String one, String other) {
        if (sides.size() == 1) {
            return sides.get(0).contains(one) || sides.get(0).contains(other);
        }
        for (int i = 0; i < sides.size(); i++) {
            for (int j = 0; j < sides.size(); j++) {
                if (i != j && sides.get(i).contains(one) && sides.get(j).contains(other)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** When it was complete in a run that ended then; a moment is over at once. */
    public long endNanos(long runEndNanos) {
        return Math.min(runEndNanos, untilNanos.orElse(lasting ? runEndNanos : fromNanos));
    }

    /**
     * Whether a reader would speak of a time during it: it lasts, or it is a moment, such as a
     * statement, that something held up for more than a second.
     */
    public boolean takesTime() {
        return lasting || untilNanos.orElse(fromNanos) - fromNanos > MOMENT_NANOS_MAX;
    }

    /** How far it has set a clock ahead by an instant, or by its end; negative: back. */
    public long clockOffsetNanos(long byNanos) {
        ClockError error = action.clock();
        long lasted = Math.max(0, endNanos(byNanos) - fromNanos);
        return error.jumpNanos() + (long) (error.driftPpm() / 1e6 * lasted);
    }
}
