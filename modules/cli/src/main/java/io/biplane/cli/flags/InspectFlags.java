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
            description =
                    "End at this virtual time, with unit. Nothing is compared or stored then.")
    private Optional<String> until = Optional.empty();

    @Option(
            names = "--step",
            description = "Print each event of the trace; on a terminal, one each time Enter is"
                    + " pressed, and 'b N' goes N events back.")
    private boolean step;

    @Option(
            names = "--decisions",
            paramLabel = "STREAM",
            split = ",",
            description = "Print each draw of these streams, as the key 'decisions' takes it: all,"
                    + " a stream's name, or its first words, such as tcp or network.n1-n2.")
    private List<String> streams = List.of();

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description =
                    "With --step or --decisions: begin at this virtual time. Default: 0s, and for decisions the set-up.")
    private Optional<String> from = Optional.empty();

    public boolean isWanted() {
        if (from.isPresent() && !isListing()) {
            throw CommandFailure.usage("--from goes with --step or --decisions");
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
