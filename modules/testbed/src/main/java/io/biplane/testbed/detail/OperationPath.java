package io.biplane.testbed.detail;

import java.util.List;

/**
 * One operation's way through the layers, from when it was due to its end.
 *
 * @param line of {@code history.jsonl}, from 1, in which it was invoked; 0 when it was never sent
 * @param client such as {@code kv-3}
 * @param operation what it was, with its load, its times and how it ended
 * @param error what the client was told; empty when it went well, or nobody told it anything
 * @param steps in order of time, without gaps between the first and the last
 * @param strandedSinceNanos of each statement whose node ended while the client waited for it, when
 *     it was last known to be on its way or at work there; for that of an earlier operation, this
 *     may lie before the first step
 * @param reruns of its distributed queries, in order of time
 */
public record OperationPath(
        int line,
        String client,
        RawSample operation,
        String error,
        List<Step> steps,
        List<Long> strandedSinceNanos,
        List<Rerun> reruns) {
    public OperationPath {
        steps = List.copyOf(steps);
        strandedSinceNanos = List.copyOf(strandedSinceNanos);
        reruns = List.copyOf(reruns);
    }

    /**
     * A distributed query failed and ran again on its gateway alone.
     *
     * @param error SQLSTATE and message of the flow that failed
     */
    public record Rerun(long atNanos, String gateway, String error) {}

    /**
     * A stretch of the way.
     *
     * @param host where; for what travels, where it came from
     * @param about a range, a node, or empty
     * @param isOwn false for what happened to an operation before this one, which the client was
     *     busy with
     * @param holders of a wait for a latch, who had it, in turn; empty otherwise, and when it was
     *     nobody's operation
     */
    public record Step(
            Part part,
            String host,
            String about,
            long fromNanos,
            long untilNanos,
            boolean isOwn,
            List<Holder> holders) {
        public Step {
            holders = List.copyOf(holders);
        }

        public long nanos() {
            return untilNanos - fromNanos;
        }

        /** What happens, and with what: {@code waits for the lease of main.kv/3}. */
        public String words() {
            return part.words(about);
        }
    }

    /**
     * An operation that had a latch while this one waited for it.
     *
     * @param client whose it was
     * @param steps what happened to it meanwhile
     */
    public record Holder(String client, List<Step> steps) {
        public Holder {
            steps = List.copyOf(steps);
        }

        /** How long it kept this one waiting. */
        public long nanos() {
            return steps.stream().mapToLong(Step::nanos).sum();
        }

        /** The longest stretch; there is at least one. */
        public Step longest() {
            return OperationPath.longest(steps);
        }
    }

    /** What happens in a stretch. */
    public enum Part {
        /** Due, and the client is busy. */
        QUEUE("waits in the client"),
        /** The client makes a session. */
        CONNECT("waits for a session"),
        /** Between client and session. */
        SEND("on the way to the session on"),
        /** The session parses, plans and executes. */
        SESSION("is worked on by the session"),
        /** A part of the query was given to another node, which has not begun. */
        HELP("gives a part of the query to"),
        /** Another node works on a part of the query. */
        FLOW("has a part of the query worked on by"),
        /** Other nodes are told of a change; about the one that answers last. */
        NOTIFY("waits until the change is known to"),
        /** A schema change waits for SQL servers; about the last that lets the old version go. */
        DESCRIPTOR_LEASE("waits for the descriptor lease of"),
        /** Ranges and leaseholders are looked up. */
        ROUTE("looks for the range"),
        /** A replica was asked. */
        ASK("waits for an answer from"),
        /** A replica has refused; who has asked it asks another, perhaps after a pause. */
        REFUSED("was refused and looks for the leaseholder of"),
        LEASE("waits for the lease of"),
        LATCH("waits for a latch on"),
        /** Another transaction holds a lock or an intent on its row. */
        LOCK("waits for a lock in"),
        EVALUATE("is evaluated in"),
        /** What it needs is not in the leaseholder's memory. */
        READ("is read from the disk by"),
        /** Waits for the log write before its own. */
        PROPOSE("waits for its turn in the log of"),
        /** Its log write is on the leaseholder's disk. */
        SYNC("is written to the disk by"),
        /** Durable on one node, not yet on a quorum and applied. */
        QUORUM("waits for a quorum of"),
        /** The answer travels back to the session. */
        ANSWER("on the way back"),
        /** A machine's processors are busy, or it is paused. */
        PROCESSOR("waits for a processor of"),
        /** The result travels to the client. */
        RESULT("on the way to the client"),
        /** The client takes its time between two statements. */
        THINK("waits while the client thinks"),
        /** Any stage without a part of its own; about its name and its target. */
        STAGE("waits in stage"),
        /** Too much happened to be kept: more of what stands before and after. */
        MORE("goes on like this");

        private final String words;

        Part(String words) {
            this.words = words;
        }

        /** For people, with the node or range that it is about; that may be empty. */
        public String words(String about) {
            String with = switch (this) {
                case CONNECT -> " on ";
                case ANSWER -> " to ";
                default -> " ";
            };
            return about.isEmpty() ? words : words + with + about;
        }
    }

    /** The longest stretch; there is at least one. */
    public Step longest() {
        return longest(steps);
    }

    private static Step longest(List<Step> steps) {
        Step longest = steps.get(0);
        for (Step step : steps) {
            longest = step.nanos() > longest.nanos() ? step : longest;
        }
        return longest;
    }
}
