package io.biplane.testbed.strike;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The outcomes of a test's points, as text. */
public final class Coverage {
    private final Baseline baseline;
    private final List<Point> points;
    private final List<Outcome> outcomes;
    private final Function<Point, String> command;

    /**
     * Collects the outcomes.
     *
     * @param outcomes of the points that have run
     * @param command repeats a point
     */
    public Coverage(Baseline baseline, List<Outcome> outcomes, Function<Point, String> command) {
        this.baseline = baseline;
        this.points = baseline.points();
        this.outcomes = List.copyOf(outcomes);
        this.command = command;
    }

    public List<Outcome> outcomes() {
        return outcomes;
    }

    /** Under the project's rules. */
    public Verdict.Weight weight(Outcome outcome) {
        return baseline.rules().weight(outcome);
    }

    public long struckCount() {
        return outcomes.stream()
                .filter(one -> one.verdict() != Verdict.NOT_STRUCK)
                .count();
    }

    /** Such as {@code 1 site, 5 of 5 points struck, 1 table compared, 1 column masked}. */
    public String summary() {
        long sites = points.stream().map(one -> one.site().name()).distinct().count();
        return Counted.of(sites, "site") + ", " + struckCount() + " of "
                + Counted.of(points.size(), "point") + " struck, "
                + Counted.of(baseline.tableCount(), "table") + " compared, "
                + Counted.of(baseline.masked().size(), "column") + " masked"
                + baseline.leftOut().stream()
                        .map(line -> "\nleft out " + line)
                        .collect(Collectors.joining());
    }

    /** Each table that is not compared, with the reason. */
    public List<String> leftOut() {
        return baseline.leftOut();
    }

    /** As {@code table.column}. */
    public List<String> masked() {
        return baseline.masked();
    }

    /** One text for each site and verdict of a weight, with the story of its first point. */
    public List<String> texts(Verdict.Weight weight) {
        Map<String, List<Outcome>> groups = new LinkedHashMap<>();
        outcomes.stream()
                .filter(one -> weight(one) == weight)
                .forEach(one -> groups.computeIfAbsent(
                                one.point().site().name() + one.verdict(), _ -> new ArrayList<>())
                        .add(one));
        return groups.values().stream()
                .map(group -> text(group.getFirst(), group.subList(1, group.size())))
                .toList();
    }

    /** The story of one point, and what to do about it. */
    public String text(Outcome outcome) {
        return text(outcome, List.of());
    }

    private String text(Outcome outcome, List<Outcome> alike) {
        StringBuilder text = new StringBuilder(outcome.text());
        text.append("\n  repeat  ").append(command.apply(outcome.point()));
        if (!alike.isEmpty()) {
            text.append(alike.stream()
                    .map(one -> one.point().strike().word() + "/" + one.point().occurrence())
                    .collect(Collectors.joining(", ", "\n  also at ", "")));
        }
        baseline.rules().reason(outcome).ifPresent(why -> text.append("\n  accepted: " + why));
        if (weight(outcome) == Verdict.Weight.FINDING) {
            text.append("\n  accept  ").append(baseline.rules().advice(outcome));
        }
        return text.toString();
    }
}
