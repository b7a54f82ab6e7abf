package io.biplane.report.page;

import io.biplane.report.picture.ConnectionPicture;
import io.biplane.testbed.detail.ConnectionLane;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The connections of a JDBC test's application. Other runs do not have this section. */
@NullMarked
record ConnectionSection(List<ConnectionLane> lanes, List<FaultWindow> steps) {
    /** On each side of a close-up's instant. Our choice: some ten short transactions. */
    private static final long MARGIN_NANOS = 50_000_000L;

    private static final int CLOSE_UPS_MAX = 4;
    private static final int STRIKES_MAX = 20;

    /** The last struck transactions and their repetitions, in the order of time. */
    List<ConnectionLane.Mark> strikes() {
        List<ConnectionLane.Mark> marks = lanes.stream()
                .flatMap(lane -> Stream.concat(lane.faults().stream(), lane.repetitions().stream()))
                .sorted(Comparator.comparingLong(ConnectionLane.Mark::atNanos))
                .toList();
        return marks.subList(Math.max(0, marks.size() - STRIKES_MAX), marks.size());
    }

    private long untilNanos() {
        return lanes.stream().mapToLong(ConnectionLane::untilNanos).max().orElseThrow();
    }

    String whole() {
        return ConnectionPicture.draw(lanes, steps, lanes.getFirst().fromNanos(), untilNanos());
    }

    String around(long atNanos) {
        return ConnectionPicture.draw(
                lanes, steps, Math.max(0, atNanos - MARGIN_NANOS), atNanos + MARGIN_NANOS);
    }

    /** The last steps and the last transaction, without those that another close-up shows. */
    TreeSet<Long> closeUps() {
        if (untilNanos() - lanes.getFirst().fromNanos() <= 4 * MARGIN_NANOS) {
            return new TreeSet<>();
        }
        Stream<Long> lastUse = lanes.stream()
                .flatMap(lane -> lane.transactions().stream())
                .map(ConnectionLane.Transaction::fromNanos)
                .max(Long::compare)
                .stream();
        TreeSet<Long> instants = new TreeSet<>();
        Stream.concat(
                        steps.reversed().stream()
                                .filter(step -> !step.isMark())
                                .map(FaultWindow::fromNanos),
                        lastUse)
                .forEachOrdered(at -> {
                    if (instants.size() < CLOSE_UPS_MAX
                            && instants.subSet(at - MARGIN_NANOS, at + MARGIN_NANOS)
                                    .isEmpty()) {
                        instants.add(at);
                    }
                });
        return instants;
    }
}
