package io.biplane.runner.cone;

import io.biplane.kernel.trace.StateChange;
import io.biplane.runner.cone.CauseLog.Change;
import io.biplane.runner.cone.CauseLog.Ended;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Kind;
import io.biplane.runner.cone.SpaceTime.Mark;
import io.biplane.runner.cone.SpaceTime.Way;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.observe.MessageText;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Makes a picture of what was read: chooses, names, and says what is left out. */
final class Composition {
    /** Changes of state that are drawn. Our choice: half as many as messages. */
    private static final int CHANGES_MAX = 20;

    private final ConeReader read;
    private final CauseLog log;
    private final Ends ends;
    private final Set<String> lanes = new TreeSet<>(Composition::compareLanes);
    private final List<String> leftOut = new ArrayList<>();

    Composition(ConeReader read) {
        this.read = read;
        this.log = read.cone().log();
        this.ends = read.cone().ends();
    }

    /** Clients and other outsiders first; {@code n2} before {@code n10}. */
    private static int compareLanes(String one, String other) {
        Comparator<String> order = Comparator.<String>comparingInt(name -> isNode(name) ? 1 : 0)
                .thenComparing(name -> name.replaceAll("[0-9]+$", ""))
                .thenComparing(String::length)
                .thenComparing(Comparator.naturalOrder());
        return order.compare(one, other);
    }

    private static boolean isNode(String lane) {
        return lane.matches("(.*\\.)?n[0-9]+");
    }

    SpaceTime picture() {
        Chosen selection = new Chosen(arrows());
        leftOut.addAll(selection.leftOut());
        List<Arrow> arrows = selection.shown();
        for (Arrow arrow : arrows) {
            lanes.add(arrow.way().from());
            lanes.add(arrow.way().to());
        }
        List<Mark> marks = new ArrayList<>(changes(ranges(arrows)));
        if (!ends.host().isEmpty()) {
            lanes.add(ends.host());
        }
        ends.operations().forEach(operation -> marks.addAll(operation(operation)));
        long from = Math.min(
                marks.stream().mapToLong(Mark::atNanos).min().orElse(ends.untilNanos()),
                arrows.stream()
                        .mapToLong(arrow -> arrow.way().sentAtNanos())
                        .min()
                        .orElse(ends.untilNanos()));
        horizon(marks, arrows).ifPresent(marks::add);
        Steps steps = new Steps(read, from);
        marks.addAll(steps.marks());
        if (steps.leftOut() > 0) {
            leftOut.add(steps.leftOut() + " other steps of the timeline");
        }
        if (!ends.violation().isEmpty()) {
            marks.add(new Mark(
                    ends.untilNanos(),
                    SpaceTime.EVERYWHERE,
                    Kind.VIOLATION,
                    ends.violation(),
                    ends.violation()));
        }
        marks.sort(Comparator.comparingLong(Mark::atNanos).thenComparing(Mark::kind));
        return new SpaceTime(
                ends.title(),
                List.copyOf(lanes),
                arrows,
                marks,
                new Gaps(read, arrows, marks).all(),
                leftOut);
    }

    /** Behind it dead nodes come back though no step says so. */
    private Optional<Mark> horizon(List<Mark> marks, List<Arrow> arrows) {
        boolean isReached = LongStream.concat(
                        marks.stream().mapToLong(Mark::atNanos),
                        arrows.stream().mapToLong(arrow -> arrow.way().sentAtNanos()))
                .anyMatch(log::isBehindHorizon);
        boolean isInForce = log.steps().stream()
                .anyMatch(step -> step.action().isFault()
                        && (!step.lasting() || step.untilNanos().isEmpty()));
        return isReached && isInForce
                ? Optional.of(
                        new Mark(
                                log.horizonNanos(),
                                SpaceTime.EVERYWHERE,
                                Kind.STEP,
                                "horizon: faults are healed after it",
                                "the horizon: once operations have had their grace, all faults are healed for the final reads"))
                : Optional.empty();
    }

    // ------------------------------------------------------------------ messages

    private List<Arrow> arrows() {
        Set<Integer> numbers = read.messages().stream()
                .map(ConeReader.Seen::number)
                .collect(Collectors.toCollection(TreeSet::new));
        List<Arrow> arrows = new ArrayList<>();
        for (ConeReader.Seen seen : read.messages()) {
            long sent = seen.packet().atNanos() - log.zeroNanos();
            if (sent <= ends.untilNanos()) {
                arrows.add(arrow(seen, sent, numbers.contains(seen.cause())));
            }
        }
        return arrows;
    }

    private Arrow arrow(ConeReader.Seen seen, long sent, boolean isCauseShown) {
        Way way = new Way(
                read.lane(seen.packet().host(), seen.cause()),
                read.lane(seen.packet().to(), seen.number()),
                sent,
                seen.packet().arrives() ? seen.packet().arrivesAtNanos() - log.zeroNanos() : sent,
                seen.packet().arrives() ? "" : seen.packet().verdict());
        String synced = seen.isSynced() ? SpaceTime.Cause.AFTER_SYNC : "";
        return new Arrow(
                seen.number(),
                way,
                MessageLabel.of(
                        MessageText.kind(seen.packet().message()),
                        seen.text(),
                        id -> read.rangeName(SimClusters.beside(seen.packet().host(), id))),
                seen.text(),
                isCauseShown
                        ? new SpaceTime.Cause(seen.cause(), synced)
                        : new SpaceTime.Cause(0, outside(seen.cause())),
                1);
    }

    /** What led to a message that no other message did. */
    private String outside(int cause) {
        if (!read.cone().contains(cause)) {
            return "cause left out";
        }
        return log.ancestry().isTimer(cause)
                ? "timer of " + read.actor(cause).orElse("its node").replaceFirst("^/user/", "")
                : "the timeline";
    }

    /** The ranges that the picture is about. */
    private Set<String> ranges(List<Arrow> arrows) {
        Set<String> ranges = new TreeSet<>(ends.ranges());
        for (Arrow arrow : arrows) {
            MessageLabel.range(arrow.text())
                    .map(id -> SimClusters.beside(arrow.way().from(), id))
                    .ifPresent(ranges::add);
        }
        return ranges;
    }

    // ------------------------------------------------------------------ marks

    /** Those that belong to a cause in the picture, then those of its ranges, the latest first. */
    private List<Mark> changes(Set<String> ranges) {
        long from = read.cone().fromNanos();
        long until = Math.min(ends.untilNanos(), ends.answeredAtNanos());
        List<Change> all = log.changes().stream()
                .filter(change -> change.atNanos() >= from && change.atNanos() <= until)
                .filter(change -> read.cone().contains(change.cause())
                        || change.range().filter(ranges::contains).isPresent())
                .toList();
        List<Change> shown = all.subList(Math.max(0, all.size() - CHANGES_MAX), all.size());
        if (shown.size() < all.size()) {
            leftOut.add(all.size() - shown.size() + " earlier changes of state");
        }
        List<Mark> marks = new ArrayList<>();
        for (Change change : shown) {
            lanes.add(change.host());
            String range =
                    change.range().map(read::rangeName).map(name -> " " + name).orElse("");
            marks.add(new Mark(
                    change.atNanos(),
                    change.host(),
                    Kind.CHANGE,
                    change.change().kind() + range,
                    text(change)));
        }
        return marks;
    }

    private String text(Change change) {
        return change.change().kind()
                + change.change().fields().stream()
                        .map(field -> " " + field.name() + "=" + value(change, field))
                        .collect(Collectors.joining());
    }

    private String value(Change change, StateChange.Field field) {
        return field.name().equals("range")
                ? read.rangeName(SimClusters.beside(change.host(), field.value()))
                : String.valueOf(field.value());
    }

    private List<Mark> operation(Ended operation) {
        String lane = operation.operation().client();
        lanes.add(lane);
        String what = operation.operation().sample().operation();
        String ending = log.ending(operation);
        String words = Questions.words(operation);
        return List.of(
                new Mark(operation.fromNanos(), lane, Kind.OPERATION, what + " is due", words),
                new Mark(operation.untilNanos(), lane, Kind.OPERATION, what + ending, words));
    }
}
