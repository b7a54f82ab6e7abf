package io.biplane.cli.flags;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.search.process.CommandFailure;

import picocli.CommandLine.Option;

import java.util.List;
import java.util.Optional;

/** Which stretch of a replay is looked at closely. */
public final class InspectFlags {
    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Stop at this virtual time, with a unit. Nothing is compared or stored.")
    private Optional<String> until = Optional.empty();

    @Option(
            names = "--step",
            description =
                    "Print each event of the trace. On a terminal, Enter prints the next event"
                            + " and 'b N' goes back N events.")
    private boolean step;

    @Option(
            names = "--decisions",
            paramLabel = "STREAM",
            split = ",",
            description = "Print each random choice of these streams, in the format of the key"
                    + " 'decisions': all, a stream's name, or a prefix such as tcp or"
                    + " network.n1-n2.")
    private List<String> streams = List.of();

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Start --step or --decisions at this virtual time. Default: 0s, or the"
                    + " cluster's set-up for --decisions.")
    private Optional<String> from = Optional.empty();

    public boolean isWanted() {
        if (from.isPresent() && !isListing()) {
            throw CommandFailure.usage("--from needs --step or --decisions");
        }
        return isListing() || until.isPresent();
    }

    /** Whether events or decisions are printed. */
    public boolean isListing() {
        return step || !streams.isEmpty();
    }

    /** Names of the streams whose decisions are printed. */
    public List<String> streams() {
        return List.copyOf(streams);
    }

    /** Whether {@link #fromNanos} is the user's. */
    public boolean hasBeginning() {
        return from.isPresent();
    }

    public boolean isStepping() {
        return step;
    }

    public long fromNanos() {
        return nanos("--from", from, 0);
    }

    /** Where the replay ends; far away when it goes to its end. */
    public long untilNanos() {
        long nanos = nanos("--until", until, Long.MAX_VALUE);
        if ((step || hasBeginning()) && nanos <= fromNanos()) {
            throw CommandFailure.usage("--until has to be later than --from");
        }
        return nanos;
    }

    private static long nanos(String flag, Optional<String> text, long otherwise) {
        if (text.isEmpty()) {
            return otherwise;
        }
        try {
            return DurationText.parse(text.get());
        } catch (BadValue wrong) {
            throw CommandFailure.usage(flag + ": " + wrong.getMessage());
        }
    }
}
