package io.biplane.report.cone;

import io.biplane.runner.cone.SpaceTime;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Mark;
import io.biplane.runner.cone.SpaceTime.Silence;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A picture of space and time in lines of text: a line for each message and mark. */
public final class ConeText {
    private static final int TIME = 12;
    private static final int LANE_MIN = 8;

    private final SpaceTime picture;
    private final Signs signs;
    private final int lane;
    private final List<String> lines = new ArrayList<>();

    /** What lines are made of. */
    private record Signs(
            String life, String way, String right, String left, String lost, String change) {
        static final Signs UNICODE = new Signs("│", "─", "▶", "◀", "✗", "◆");
        static final Signs ASCII = new Signs("|", "-", ">", "<", "x", "*");
    }

    private ConeText(SpaceTime picture, boolean isUnicode) {
        this.picture = picture;
        this.signs = isUnicode ? Signs.UNICODE : Signs.ASCII;
        this.lane = Math.max(
                LANE_MIN,
                picture.lanes().stream().mapToInt(String::length).max().orElse(0) + 2);
    }

    /**
     * Draws it.
     *
     * @param isUnicode whether the terminal shows more than ASCII
     */
    public static List<String> of(SpaceTime picture, boolean isUnicode) {
        return new ConeText(picture, isUnicode).draw();
    }

    private List<String> draw() {
        lines.add(picture.title());
        lines.add("");
        StringBuilder names = new StringBuilder(" ".repeat(TIME));
        picture.lanes().forEach(name -> names.append(pad(name, lane)));
        lines.add(names.toString().stripTrailing());
        for (Object row : Sequence.of(picture)) {
            if (row instanceof Arrow arrow) {
                message(arrow);
            } else if (row instanceof Mark mark) {
                mark(mark);
            } else {
                silence((Silence) row);
            }
        }
        if (!picture.leftOut().isEmpty()) {
            lines.add("");
            picture.leftOut().forEach(words -> lines.add("left out: " + words));
        }
        return List.copyOf(lines);
    }

    private static String pad(String text, int length) {
        return text + " ".repeat(Math.max(0, length - text.length()));
    }

    private static String time(long atNanos) {
        return String.format(Locale.ROOT, "%9.4fs  ", atNanos / 1e9);
    }

    /** The lanes, with nothing in them. */
    private StringBuilder lives() {
        return new StringBuilder(pad(signs.life(), lane).repeat(picture.lanes().size()));
    }

    private void add(long atNanos, StringBuilder drawn, String words) {
        lines.add((time(atNanos) + drawn + " " + words).stripTrailing());
    }

    private void message(Arrow arrow) {
        int from = picture.lanes().indexOf(arrow.way().from()) * lane;
        int to = picture.lanes().indexOf(arrow.way().to()) * lane;
        boolean isRight = to > from;
        int end = arrow.way().isLost() ? (from + to) / 2 : to;
        StringBuilder drawn = lives();
        for (int i = Math.min(from, end) + 1; i < Math.max(from, end); i++) {
            drawn.replace(i, i + 1, signs.way());
        }
        String head = isRight ? signs.right() : signs.left();
        drawn.replace(end, end + 1, arrow.way().isLost() ? signs.lost() : head);
        add(arrow.way().sentAtNanos(), drawn, Words.of(arrow));
    }

    private void mark(Mark mark) {
        if (!mark.lane().equals(SpaceTime.EVERYWHERE)) {
            int at = picture.lanes().indexOf(mark.lane()) * lane;
            add(mark.atNanos(), lives().replace(at, at + 1, signs.change()), mark.label());
            return;
        }
        String sign = mark.kind() == SpaceTime.Kind.VIOLATION ? signs.lost() : signs.way();
        lines.add(time(mark.atNanos()) + sign.repeat(3) + " " + mark.label());
    }

    private void silence(Silence silence) {
        lines.add(pad("", TIME) + "  " + Words.of(silence));
    }
}
