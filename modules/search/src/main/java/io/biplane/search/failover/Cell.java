package io.biplane.search.failover;

import io.biplane.kv.api.LeaseKind;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * All phases of one kind of event under one condition: what has a picture of its own.
 *
 * @param event such as {@code disk stall}
 * @param condition {@code leader lease}, or whether there are virtual clusters
 */
public record Cell(String event, String condition, List<Phase> phases) {
    public Cell {
        phases = List.copyOf(phases);
    }

    /** Of ranges whose node failed: a phase for each moment, in their order. */
    static Cell of(Failure failure, LeaseKind kind, List<Takeover> takeovers) {
        return new Cell(
                failure.words(),
                kind.name().toLowerCase(Locale.ROOT) + " lease",
                Arrays.stream(Takeover.Moment.values())
                        .map(moment -> phase(moment, kind, takeovers))
                        .toList());
    }

    private static Phase phase(Takeover.Moment moment, LeaseKind kind, List<Takeover> takeovers) {
        return new Phase(
                moment.words(),
                Published.of(moment, kind),
                takeovers.stream()
                        .filter(takeover -> takeover.nanos().containsKey(moment))
                        .map(takeover -> new Phase.Sample(
                                takeover.seed(),
                                takeover.range(),
                                takeover.nanos().get(moment)))
                        .toList());
    }
}
