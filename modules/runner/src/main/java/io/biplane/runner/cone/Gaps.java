package io.biplane.runner.cone;

import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Mark;
import io.biplane.runner.cone.SpaceTime.Silence;
import io.biplane.testbed.detail.OperationPath;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Stretches of a picture in which nothing is drawn: what was waited for, and what else was said.
 */
final class Gaps {
    /** Shorter ones are told by the times beside them. Our choice: some round trips. */
    private static final long LENGTH_NANOS_MIN = 10_000_000L;

    private final ConeReader read;
    private final TreeSet<Long> moments = new TreeSet<>();

    Gaps(ConeReader read, List<Arrow> arrows, List<Mark> marks) {
        this.read = read;
        for (Arrow arrow : arrows) {
            moments.add(arrow.way().sentAtNanos());
            moments.add(arrow.way().arrivesAtNanos());
        }
        marks.forEach(mark -> moments.add(mark.atNanos()));
    }

    List<Silence> all() {
        List<Silence> silences = new ArrayList<>();
        Long before = null;
        for (Long moment : moments) {
            if (before != null && moment - before >= LENGTH_NANOS_MIN) {
                silences.add(new Silence(before, moment, words(before, moment)));
            }
            before = moment;
        }
        return silences;
    }

    private String words(long from, long until) {
        List<String> parts = new ArrayList<>();
        for (OperationPath path : read.paths()) {
            longest(path, from, until)
                    .map(step -> path.client() + " " + step.words())
                    .ifPresent(parts::add);
        }
        String others = read.others().words(from, until);
        if (!others.isEmpty()) {
            parts.add(others);
        }
        return parts.stream().distinct().collect(Collectors.joining("; "));
    }

    /** What an operation did for most of a stretch. */
    private static Optional<OperationPath.Step> longest(OperationPath path, long from, long until) {
        OperationPath.Step longest = null;
        long most = 0;
        for (OperationPath.Step step : path.steps()) {
            long shared = Math.min(until, step.untilNanos()) - Math.max(from, step.fromNanos());
            if (shared > most) {
                most = shared;
                longest = step;
            }
        }
        return Optional.ofNullable(longest);
    }
}
