package io.biplane.report.page;

import io.biplane.report.picture.ConnectionPicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.ConnectionLane;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The connections of a JDBC test's application. Other runs do not have this section. */
@NullMarked
final class ConnectionSection {
    /** On each side of a close-up's instant. Our choice: some ten short transactions. */
    private static final long MARGIN_NANOS = 50_000_000L;

    private static final int CLOSE_UPS_MAX = 4;
    private static final int STRIKES_MAX = 20;

    private ConnectionSection() {}

    static void write(RunResult result, Html html) {
        List<VariantResult> variants = result.variants().stream()
                .filter(variant -> !variant.details().connections().isEmpty())
                .toList();
        if (!variants.isEmpty()) {
            html.heading("connections", "Connections");
        }
        for (VariantResult variant : variants) {
            String label = variant.variant().label();
            if (!label.isEmpty()) {
                html.element("h3", "", label).raw("\n");
            }
            String folder = result.header().scenarios().size() == 1
                    ? ""
                    : variant.variant().fileName() + "/";
            html.raw("<p>Each bar is a transaction, and shows its statements under the pointer. ")
                    .link(Svg.href(folder + "statements.log"), "statements.log")
                    .raw(" has them all.</p>\n");
            strikes(variant.details().connections(), html);
            pictures(variant.details().connections(), variant.course().faults(), html);
        }
    }

    /** The last struck transactions and their repetitions, in the order of time. */
    private static void strikes(List<ConnectionLane> lanes, Html html) {
        List<ConnectionLane.Mark> marks = lanes.stream()
                .flatMap(lane -> Stream.concat(lane.faults().stream(), lane.repetitions().stream()))
                .sorted(Comparator.comparingLong(ConnectionLane.Mark::atNanos))
                .toList();
        if (!marks.isEmpty()) {
            html.raw("<ul>\n");
            marks.stream()
                    .skip(Math.max(0, marks.size() - STRIKES_MAX))
                    .forEach(mark -> html.element(
                            "li", "", TimeAxis.seconds(mark.atNanos()) + ": " + mark.text()));
            html.raw("</ul>\n");
        }
    }

    private static void pictures(List<ConnectionLane> lanes, List<FaultWindow> steps, Html html) {
        long fromNanos = lanes.getFirst().fromNanos();
        long untilNanos =
                lanes.stream().mapToLong(ConnectionLane::untilNanos).max().orElseThrow();
        html.chart(ConnectionPicture.draw(lanes, steps, fromNanos, untilNanos));
        if (untilNanos - fromNanos <= 4 * MARGIN_NANOS) {
            return;
        }
        for (long atNanos : closeUps(lanes, steps)) {
            html.element("h3", "", "Around " + TimeAxis.seconds(atNanos)).raw("\n");
            html.chart(ConnectionPicture.draw(
                    lanes, steps, Math.max(0, atNanos - MARGIN_NANOS), atNanos + MARGIN_NANOS));
        }
    }

    /** The last steps and the last transaction, without those that another close-up shows. */
    private static TreeSet<Long> closeUps(List<ConnectionLane> lanes, List<FaultWindow> steps) {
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
