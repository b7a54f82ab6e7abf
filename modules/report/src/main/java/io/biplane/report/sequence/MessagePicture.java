package io.biplane.report.sequence;

import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.report.svg.SvgNumber;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Message;
import io.biplane.testbed.detail.MessageLog;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Space and time: a column for each machine, virtual time downwards, a line for each message from
 * when it was sent to when it arrived. A message's content is its tooltip. Scenes in which
 * something rare happens are drawn in full, the rest is folded.
 */
public final class MessagePicture {
    /** Our choice: four screens; a browser shows it at once. */
    static final double HEIGHT_MAX = 4_000;

    private static final double LEFT = 120;
    private static final double RIGHT = 170;
    private static final double COLUMN = 132;
    /** The legend has to fit. */
    private static final double WIDTH_MIN = 1000;

    private static final double HEAD = 78;
    private static final double INDEX_LINE = 16;
    private static final int INDEX_MAX = 40;

    private static final String STEP = "#a30664";

    private final VariantResult variant;
    private final MessageLog log;
    private final Svg svg = new Svg();
    private final Map<String, Double> columns = new TreeMap<>();
    private final double width;
    private final List<Scenes.Scene> scenes;

    private MessagePicture(VariantResult variant) {
        this.variant = variant;
        this.log = variant.details().messages();
        double x = LEFT;
        for (String host : log.hosts()) {
            columns.put(host, x);
            x += COLUMN;
        }
        this.width = Math.max(WIDTH_MIN, x - COLUMN + RIGHT);
        this.scenes = MessageScenes.of(
                log, variant.course().faults(), HEIGHT_MAX - HEAD - 2 * INDEX_LINE);
    }

    /** Draws what was kept of a variant's messages. */
    public static String draw(VariantResult variant) {
        return new MessagePicture(variant).draw();
    }

    private String draw() {
        heading();
        if (log.messages().isEmpty()) {
            return svg.finishAtOwnSize(width, HEAD + 10, "Messages between machines");
        }
        double y = index();
        long reached = log.fromNanos();
        for (Scenes.Scene scene : scenes) {
            y = fold(reached, scene.fromNanos(), y);
            new SceneDrawing(scene, y + Scenes.HEADING).draw(scenes.indexOf(scene) + 1);
            y += scene.height();
            reached = scene.untilNanos();
        }
        y = fold(reached, log.untilNanos(), y);
        return svg.finishAtOwnSize(width, y + 10, "Messages between machines");
    }

    private void heading() {
        String stretch = log.messages().isEmpty()
                ? "no message was kept: the run ended before the step fired"
                : log.messages().size() + " messages, " + log.reason() + " ("
                        + TimeAxis.seconds(log.fromNanos()) + ") to "
                        + TimeAxis.seconds(log.untilNanos())
                        + (log.full() ? ", as many as are kept" : "")
                        + ". Time runs downwards; point at a line to read it.";
        svg.label(8, 18, "Messages between machines", Lettering.BOLD.at(15));
        svg.label(8, 38, stretch, Lettering.PALE);
        double x = 8;
        for (Message.Layer layer : Message.Layer.values()) {
            svg.arrowHead(id(layer), colour(layer));
            svg.line(x, 56, x + 22, 56, arrow(layer));
            svg.label(x + 27, 60, layer.title(), Lettering.PLAIN);
            x += 42 + Lettering.PLAIN.width(layer.title());
        }
        svg.path(cross(x + 4, 56), "stroke=\"#d9308c\" stroke-width=\"1.6\"", "");
        svg.label(x + 14, 60, "lost", Lettering.PLAIN);
    }

    /** What the picture shows, and when; each line leads to its scene. Where it ends. */
    private double index() {
        double y = HEAD;
        double half = (width - 16) / 2;
        int rows = (Math.min(INDEX_MAX, scenes.size()) + 1) / 2;
        for (int i = 0; i < Math.min(INDEX_MAX, scenes.size()); i++) {
            Scenes.Scene scene = scenes.get(i);
            String words = (i + 1) + " · from " + SvgNumber.seconds(scene.fromNanos(), 3) + " s · "
                    + scene.title();
            Lettering lettering = Lettering.PLAIN.in("#0552b5");
            svg.link("scene-" + (i + 1));
            svg.label(
                    8 + i / rows * half,
                    y + i % rows * INDEX_LINE,
                    Svg.cut(words, half - 12, lettering),
                    lettering);
            svg.endLink();
        }
        return y + rows * INDEX_LINE;
    }

    /** What happened between two scenes, in one line; where it ends. */
    private double fold(long fromNanos, long untilNanos, double y) {
        Map<Message.Layer, Integer> counts = new EnumMap<>(Message.Layer.class);
        int lost = 0;
        for (Message message : log.messages()) {
            if (message.sentAtNanos() >= fromNanos && message.sentAtNanos() < untilNanos) {
                counts.merge(message.layer(), 1, Integer::sum);
                lost += message.isLost() ? 1 : 0;
            }
        }
        if (untilNanos <= fromNanos) {
            return y;
        }
        List<String> parts = new ArrayList<>();
        counts.forEach((layer, count) -> parts.add(count + " " + layer.title()));
        String words = SvgNumber.millis(untilNanos - fromNanos, 1) + " ms folded: "
                + (parts.isEmpty() ? "no message" : String.join(", ", parts))
                + (lost == 0 ? "" : "; " + lost + " of them lost");
        svg.rect(8, y + 6, width - 16, Scenes.FOLD - 10, "fill=\"#f0f4f8\" rx=\"3\"", "");
        svg.label(16, y + 20, Svg.cut(words, width - 32, Lettering.PALE), Lettering.PALE);
        return y + Scenes.FOLD;
    }

    /** One scene, whose time begins at {@code top}. */
    private final class SceneDrawing {
        private final Scenes.Scene scene;
        private final double top;

        SceneDrawing(Scenes.Scene scene, double top) {
            this.scene = scene;
            this.top = top;
        }

        void draw(int number) {
            svg.group("id=\"scene-" + number + "\"");
            Lettering heading = Lettering.BOLD.at(13);
            String title = number + " · " + scene.title();
            svg.label(8, top - 28, Svg.cut(title, width - 16, heading), heading);
            columns.forEach((host, x) -> svg.label(x, top - 8, host, Lettering.BOLD.centred()));
            machines();
            for (Message.Layer layer : Message.Layer.values()) {
                messages(layer);
            }
            steps();
            times();
            marks();
            svg.endGroup();
        }

        private double y(long atNanos) {
            return top + scene.y(atNanos);
        }

        private void times() {
            StretchedTime time = scene.time();
            time.within(scene.fromNanos(), scene.untilNanos()).forEach(i -> {
                long instant = time.instant(i);
                if (time.isShortened(i) && scene.shows(time.instant(i - 1))) {
                    double middle = (y(time.instant(i - 1)) + y(instant)) / 2;
                    String length = SvgNumber.millis(instant - time.instant(i - 1), 1) + " ms";
                    svg.labelWhereFree(20, middle + 4, length, Lettering.PALE);
                }
                String words = SvgNumber.seconds(instant, 4) + " s";
                if (svg.labelWhereFree(8, y(instant) + 4, words, Lettering.PLAIN)) {
                    svg.line(LEFT - 40, y(instant), LEFT - 30, y(instant), "stroke=\"#9fb3c8\"");
                }
            });
        }

        /**
         * Lines of life: thin while the machine's process runs, thick and grey while it is down.
         */
        private void machines() {
            double height = scene.y(scene.untilNanos());
            columns.forEach((host, x) -> svg.line(x, top, x, top + height, "stroke=\"#9fb3c8\""));
            for (Lane lane : variant.course().lanes()) {
                if (lane.kind() != Lane.Kind.NODE || !columns.containsKey(lane.subject())) {
                    continue;
                }
                for (Lane.Segment segment : lane.segments()) {
                    boolean isHere = segment.untilNanos() > scene.fromNanos()
                            && segment.fromNanos() < scene.untilNanos();
                    if (isHere && !segment.value().equals("LIVE")) {
                        boolean down = segment.value().equals("DOWN");
                        svg.rect(
                                columns.get(lane.subject()) - 4,
                                y(segment.fromNanos()),
                                8,
                                y(segment.untilNanos()) - y(segment.fromNanos()),
                                down ? "fill=\"#9aa5b1\"" : "fill=\"#f7c948\" fill-opacity=\"0.7\"",
                                lane.subject() + ": " + segment.value() + " " + segment.detail());
                    }
                }
            }
        }

        private void messages(Message.Layer layer) {
            List<Message> all = log.messages().stream()
                    .filter(message -> message.layer() == layer
                            && columns.containsKey(message.from())
                            && columns.containsKey(message.to())
                            && isSeen(message))
                    .toList();
            if (all.isEmpty()) {
                return;
            }
            svg.group(arrow(layer));
            all.stream().filter(message -> !message.isLost()).forEach(this::message);
            svg.endGroup();
            all.stream().filter(Message::isLost).forEach(this::lost);
        }

        private boolean isSeen(Message message) {
            return scene.shows(message.sentAtNanos())
                    || !message.isLost() && scene.shows(message.arrivesAtNanos());
        }

        /** What is on its way at the scene's edge is drawn as far as it is inside. */
        private void message(Message message) {
            double from = columns.get(message.from());
            double to = columns.get(message.to());
            long sent = message.sentAtNanos();
            double length = Math.max(1, message.arrivesAtNanos() - sent);
            long begin = Math.max(sent, scene.fromNanos());
            long end = Math.min(message.arrivesAtNanos(), scene.untilNanos());
            svg.line(
                    from + (to - from) * (begin - sent) / length,
                    y(begin),
                    end == message.arrivesAtNanos()
                            ? to
                            : from + (to - from) * (end - sent) / length,
                    y(end),
                    "",
                    words(message));
        }

        private void lost(Message message) {
            double from = columns.get(message.from());
            double middle = from + (columns.get(message.to()) - from) * 0.5;
            double y = y(message.sentAtNanos());
            String colour = "stroke=\"#d9308c\"";
            svg.line(from, y, middle, y + 3, colour + " stroke-dasharray=\"4 2\"", words(message));
            svg.path(cross(middle, y + 3), colour + " stroke-width=\"1.6\"", words(message));
        }

        private void steps() {
            for (FaultWindow step : variant.course().faults()) {
                rule(step.fromNanos(), step.label());
                if (step.lasting() && step.untilNanos().isPresent()) {
                    rule(step.untilNanos().getAsLong(), "end of " + step.label());
                }
            }
        }

        private void rule(long atNanos, String label) {
            if (scene.shows(atNanos)) {
                double y = y(atNanos);
                svg.line(
                        LEFT - 40,
                        y,
                        width - 8,
                        y,
                        "stroke=\"" + STEP + "\" stroke-width=\"1.5\" stroke-dasharray=\"8 4\"");
                Lettering lettering = Lettering.BOLD.in(STEP).ending().onLines();
                svg.labelWhereFree(width - 10, y - 4, label, lettering);
            }
        }

        /**
         * Changes of state: a diamond on the machine's line; its name beside it where there is
         * room.
         */
        private void marks() {
            Lettering lettering = Lettering.SMALL.inBold().onLines();
            for (MessageLog.Mark mark : log.marks()) {
                Double x = columns.get(mark.host());
                if (x == null || !scene.shows(mark.atNanos())) {
                    continue;
                }
                double y = y(mark.atNanos());
                svg.path(
                        "M" + Svg.number(x - 4) + " " + Svg.number(y) + "l4 -4l4 4l-4 4z",
                        "fill=\"#102a43\"",
                        exact(mark.atNanos()) + " " + mark.host() + " " + mark.kind() + "\n"
                                + mark.text());
                svg.labelWhereFree(x + 7, y + 3.5, mark.kind(), lettering);
            }
        }
    }

    private static String words(Message message) {
        String arrival = message.isLost()
                ? message.verdict()
                : SvgNumber.millis(message.arrivesAtNanos() - message.sentAtNanos(), 3)
                        + " ms later at " + exact(message.arrivesAtNanos());
        return message.kind() + " from " + message.from() + " at " + exact(message.sentAtNanos())
                + " to " + message.to() + ", " + arrival + "\n" + message.text();
    }

    private static String exact(long nanos) {
        return SvgNumber.seconds(nanos, 6) + " s";
    }

    private static String cross(double x, double y) {
        return "M" + Svg.number(x - 3) + " " + Svg.number(y - 3) + "l6 6m0 -6l-6 6";
    }

    private static String arrow(Message.Layer layer) {
        return "stroke=\"" + colour(layer) + "\" stroke-width=\"1\" marker-end=\"url(#" + id(layer)
                + ")\"";
    }

    private static String id(Message.Layer layer) {
        return "arrow-" + layer.name().toLowerCase(Locale.ROOT);
    }

    private static String colour(Message.Layer layer) {
        return switch (layer) {
            case SQL -> "#0967d2";
            case KV -> "#2f9e44";
            case RAFT -> "#868e96";
            case NODES -> "#8719e0";
            case CONNECTION -> "#e8590c";
        };
    }
}
