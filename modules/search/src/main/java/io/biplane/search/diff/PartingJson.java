package io.biplane.search.diff;

import io.biplane.report.console.TraceLine;
import io.biplane.search.diff.Parting.Branch;
import io.biplane.search.diff.Parting.Event;

import java.util.List;

/** Tells programs where two runs part. Times are virtual nanoseconds since the run's zero. */
public record PartingJson(
        long atNanos, List<Line> before, Side first, long sameEvents, Side second, String variant) {
    record Side(
            List<Line> causes,
            List<Line> elsewhere,
            String ending,
            List<Line> events,
            String name) {}

    record Line(long atNanos, String host, String kind, long number, String text) {}

    public static PartingJson of(Parting parting) {
        return new PartingJson(
                parting.atNanos(),
                lines(parting.before()),
                side(parting.first()),
                parting.sameCount(),
                side(parting.second()),
                parting.label());
    }

    private static Side side(Branch branch) {
        return new Side(
                lines(branch.causes()),
                lines(branch.elsewhere().stream().toList()),
                branch.ending(),
                lines(branch.events()),
                branch.name());
    }

    private static List<Line> lines(List<Event> events) {
        return events.stream()
                .map(one -> new Line(
                        one.atNanos(),
                        one.event().host(),
                        TraceLine.word(one.event()),
                        one.number(),
                        TraceLine.content(one.event())))
                .toList();
    }
}
