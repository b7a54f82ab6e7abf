package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.picture.CloseUpPicture;
import io.biplane.report.picture.ComparePicture;
import io.biplane.report.picture.LanePicture;
import io.biplane.report.picture.LatencyPicture;
import io.biplane.report.picture.PathPicture;
import io.biplane.report.picture.RatePicture;
import io.biplane.report.picture.RawLatencyPicture;
import io.biplane.report.picture.SeriesPicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.sequence.MessagePicture;
import io.biplane.report.sequence.TrackOverview;
import io.biplane.report.sequence.TrackPicture;
import io.biplane.report.svg.WrittenLabels;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Variant;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Details;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.Explanations;
import io.biplane.testbed.detail.Message;
import io.biplane.testbed.detail.MessageLog;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.ChangesSeen;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FaultWindow.Action;
import io.biplane.testbed.result.FaultWindow.Subject;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;
import io.biplane.testbed.result.Series;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * Runs in which more happens than a picture has room for: no label may lie on another, or reach out
 * of its picture.
 */
final class CrowdedRunTest {
    private static final long MS = 1_000_000L;
    private static final long END = 60_000 * MS;
    private static final List<String> HOSTS = List.of("clients-kv", "lb", "n1", "n2", "n3");

    /** Everything at random places, close together. */
    private static VariantResult crowded(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<FaultWindow> steps = new ArrayList<>();
        for (int i = 0; i < 14; i++) {
            long from = random.nextLong(END);
            steps.add(new FaultWindow(
                    "a-step-with-a-long-name-" + i,
                    new Action("kill", true, false, Subject.NODE),
                    "partition n" + i + " | n1,n2,n3,n4,n5,n6,n7,n8,n9",
                    List.of(),
                    random.nextBoolean(),
                    from,
                    random.nextBoolean()
                            ? OptionalLong.of(from + random.nextLong(9_000 * MS))
                            : OptionalLong.empty(),
                    OptionalLong.empty()));
        }
        List<Lane> lanes = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            lanes.add(new Lane(
                    i % 2 == 0 ? Lane.Kind.LEASE : Lane.Kind.LEADER,
                    "a-virtual-cluster.a-table/" + i,
                    segments(random)));
        }
        List<Series> series = List.of(
                new Series("", "a", "A cause with a name", "", 10 * MS, points(random)),
                new Series("", "b", "Another", "", 10 * MS, points(random)),
                new Series("", "c", "Never seen", "", 10 * MS, List.of()));
        Details details = new Details(
                operations(random), history(random), messages(random), explanations(random));
        OperationTotal total = new OperationTotal(
                "a-virtual-cluster",
                "a-load",
                "an-operation",
                100,
                3,
                4,
                0,
                LatencySummary.NONE,
                LatencySummary.NONE);
        return new VariantResult(
                Variant.ONLY,
                RunVerdict.PASSED,
                new VariantResult.Trace(END, "0", 0),
                new VariantResult.Traffic(
                        List.of(),
                        List.of(total, total),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()),
                VariantResult.Findings.NONE,
                new VariantResult.Course(
                        steps, lanes, series, List.of(), ChangesSeen.NONE, Map.of()),
                details);
    }

    private static List<Lane.Segment> segments(SplittableRandom random) {
        List<Lane.Segment> segments = new ArrayList<>();
        long at = 0;
        while (at < END) {
            long until = Math.min(END, at + random.nextLong(4_000 * MS));
            segments.add(new Lane.Segment("n" + random.nextInt(1, 12), "", at, until));
            at = until + random.nextLong(600 * MS);
        }
        return segments;
    }

    private static List<Series.Point> points(SplittableRandom random) {
        List<Series.Point> points = new ArrayList<>();
        for (long at = 10 * MS; at < END; at += random.nextLong(10 * MS, 900 * MS)) {
            points.add(new Series.Point(at, random.nextLong(1, 200_000)));
        }
        return points;
    }

    private static List<RawSample> operations(SplittableRandom random) {
        List<RawSample> operations = new ArrayList<>();
        for (long at = 0; at < END; at += random.nextLong(1, 300 * MS)) {
            if (at % (9_000 * MS) < 5_000 * MS) {
                operations.add(new RawSample(
                        "a-load",
                        "an-operation",
                        at,
                        random.nextLong(1, 1_500 * MS),
                        RawSample.Ending.values()[random.nextInt(5) / 2]));
            }
        }
        return operations;
    }

    private static List<HistoryEvent> history(SplittableRandom random) {
        List<HistoryEvent> history = new ArrayList<>();
        for (long at = 0; at < END; at += random.nextLong(1, 300 * MS)) {
            HistoryEvent.Type ending = HistoryEvent.Type.values()[1 + random.nextInt(3)];
            long process = history.size();
            history.add(event(at, process, HistoryEvent.Type.INVOKE));
            history.add(event(at + random.nextLong(30 * MS), process, ending));
        }
        history.sort(java.util.Comparator.comparingLong(HistoryEvent::atNanos));
        return history;
    }

    private static Explanations explanations(SplittableRandom random) {
        List<Explained> slowest = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            List<OperationPath.Step> steps = new ArrayList<>();
            long due = random.nextLong(END);
            long at = due;
            for (OperationPath.Part part : OperationPath.Part.values()) {
                long until = at + random.nextLong(1, 1L << random.nextInt(10, 32));
                steps.add(new OperationPath.Step(
                        part, "n1", "main.kv/" + i, at, until, true, List.of()));
                at = until;
            }
            RawSample sample =
                    new RawSample("a-load", "an-operation", due, at - due, RawSample.Ending.OK);
            String why = "a reason that takes more words than any picture has room for ".repeat(4);
            slowest.add(new Explained(
                    "during partition n" + i + " | n1,n2,n3,n4,n5,n6,n7,n8,n9".repeat(4),
                    new OperationPath(1, "kv-1", sample, "", steps, List.of(), List.of()),
                    List.of(new Cause(Cause.Kind.STEP, due, why))));
        }
        return new Explanations(slowest, List.of(), List.of());
    }

    private static HistoryEvent event(long at, long process, HistoryEvent.Type type) {
        List<Long> value = List.of(123_456_789L, 42L);
        return new HistoryEvent(at, process, type, "write", value, "n1", "main", "a-load", "", at);
    }

    private static MessageLog messages(SplittableRandom random) {
        List<Message> messages = new ArrayList<>();
        List<MessageLog.Mark> marks = new ArrayList<>();
        for (long at = 0; at < END; at += random.nextLong(1, 40 * MS)) {
            messages.add(new Message(
                    at,
                    random.nextInt(5) == 0 ? Message.NEVER : at + random.nextLong(3 * MS),
                    HOSTS.get(random.nextInt(HOSTS.size())),
                    HOSTS.get(random.nextInt(HOSTS.size())),
                    Message.Layer.values()[random.nextInt(5)],
                    "BatchRequest",
                    "",
                    "pass"));
            if (random.nextInt(8) == 0) {
                String kind = "range.snapshot_delivered" + random.nextInt(30);
                marks.add(new MessageLog.Mark(at, HOSTS.get(random.nextInt(5)), kind, ""));
            }
        }
        return new MessageLog("from the start", HOSTS, 0, END, true, messages, marks);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    @Tag("slow")
    void nor_with_other_seeds(long seed) {
        no_label_lies_on_another(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = 1)
    void no_label_lies_on_another(long seed) {
        VariantResult variant = crowded(seed);
        List<VariantResult> both = List.of(variant, crowded(seed + 100));
        TimeAxis axis = new TimeAxis(END);
        List<String> pictures = new ArrayList<>(CloseUpPicture.drawAll(variant));
        pictures.add(LatencyPicture.draw(variant, both, axis));
        pictures.add(RawLatencyPicture.draw(variant, both, axis));
        pictures.add(RatePicture.draw(variant, both, axis));
        pictures.add(ComparePicture.draw(both));
        pictures.add(SeriesPicture.draw(variant, axis));
        PathPicture.slowest(variant)
                .forEach(one -> pictures.add(PathPicture.draw(one, axis.width())));
        pictures.add(LatencyPicture.draw(variant, both, axis.narrow()));
        pictures.add(ComparePicture.draw(both, axis.narrow()));
        pictures.add(new TrackOverview(variant).draw(axis.narrow()));
        pictures.add(LanePicture.draw("lanes", variant.course().lanes(), variant, axis));
        pictures.add(MessagePicture.draw(variant));
        pictures.add(TrackPicture.draw(variant));

        assertThat(pictures.size()).isGreaterThan(8);
        assertThat(pictures.stream().flatMap(picture -> WrittenLabels.faults(picture).stream()))
                .isEmpty();
    }

    /**
     * However many messages there are, the picture is a few screens long and says what it folds.
     */
    @Test
    void the_picture_of_messages_is_as_long_as_people_read() {
        String picture = MessagePicture.draw(crowded(7));

        double height = Double.parseDouble(
                picture.replaceFirst("(?s)^<svg .*? height=\"([0-9.]+)\".*", "$1"));
        assertThat(height).isBetween(1_000.0, 4_100.0);
        assertThat(picture).contains("ms folded: ", "id=\"scene-1\"", "href=\"#scene-1\"");
    }
}
