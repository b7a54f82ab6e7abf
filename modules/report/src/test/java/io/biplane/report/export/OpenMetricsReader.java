package io.biplane.report.export;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads OpenMetrics text as strictly as a backfill needs it: the grammar of the specification 1.0.0
 * , a timestamp on each sample, families and series in one piece, times rising.
 */
public final class OpenMetricsReader {
    private static final String NAME = "[a-zA-Z_:][a-zA-Z0-9_:]*";
    private static final String LABEL = "[a-zA-Z_][a-zA-Z0-9_]*=\"(?:[^\"\\\\\n]|\\\\[\"\\\\n])*\"";
    private static final String NUMBER = "[+-]?\\d+(?:\\.\\d+)?";
    private static final Pattern SAMPLE = Pattern.compile("(" + NAME + ")(\\{(?:" + LABEL + "(?:,"
            + LABEL + ")*)?\\})? (" + NUMBER + ") (" + NUMBER + ")");
    private static final Pattern DESCRIPTOR =
            Pattern.compile("# (TYPE|UNIT|HELP) (" + NAME + ") ((?:[^\\\\]|\\\\[\"\\\\n])*)");

    private final Map<String, List<Point>> pointsBySeries = new LinkedHashMap<>();
    private final Set<String> families = new LinkedHashSet<>();
    private final Set<String> described = new LinkedHashSet<>();
    private String family = "";
    private String type = "";
    private String series = "";

    /** A sample. */
    public record Point(BigDecimal value, BigDecimal timestamp) {}

    private OpenMetricsReader() {}

    /**
     * All series with their labels as written.
     *
     * @throws IllegalArgumentException when the text is none; names the line
     */
    public static Map<String, List<Point>> read(String text) {
        OpenMetricsReader reader = new OpenMetricsReader();
        if (!text.endsWith("# EOF\n")) {
            throw new IllegalArgumentException("does not end in # EOF");
        }
        List<String> lines =
                text.substring(0, text.length() - "# EOF\n".length()).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String wrong = reader.line(lines.get(i));
            if (!wrong.isEmpty()) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + wrong);
            }
        }
        return reader.pointsBySeries;
    }

    private String line(String line) {
        Matcher descriptor = DESCRIPTOR.matcher(line);
        if (descriptor.matches()) {
            return descriptor(descriptor.group(1), descriptor.group(2), descriptor.group(3));
        }
        Matcher sample = SAMPLE.matcher(line);
        return sample.matches() ? sample(sample) : "neither a descriptor nor a sample";
    }

    private String descriptor(String kind, String name, String content) {
        if (!name.equals(family)) {
            if (!families.add(name)) {
                return "the family " + name + " is in two pieces";
            }
            family = name;
            type = "";
            series = "";
            described.clear();
        }
        if (!series.isEmpty()) {
            return "a descriptor behind samples";
        }
        if (!described.add(kind)) {
            return "a second " + kind;
        }
        if (kind.equals("TYPE")) {
            type = content;
            return content.matches("gauge|counter|unknown|histogram") ? "" : "unknown type";
        }
        return kind.equals("UNIT") && !name.endsWith("_" + content)
                ? "the name lacks its unit"
                : "";
    }

    private String sample(Matcher sample) {
        boolean isHistogram = type.equals("histogram");
        String wanted = family
                + (isHistogram ? "_(bucket|count|sum)" : type.equals("counter") ? "_total" : "");
        if (type.isEmpty() || !sample.group(1).matches(wanted)) {
            return "a sample outside its family";
        }
        String own = sample.group(1) + sample.group(2);
        // The samples of a histogram's point come together.
        if (!isHistogram && !own.equals(series) && pointsBySeries.containsKey(own)) {
            return "the series is in two pieces";
        }
        series = own;
        List<Point> points = pointsBySeries.computeIfAbsent(own, first -> new ArrayList<>());
        Point point = new Point(new BigDecimal(sample.group(3)), new BigDecimal(sample.group(4)));
        if (!points.isEmpty()) {
            Point last = points.get(points.size() - 1);
            if (last.timestamp().compareTo(point.timestamp()) >= 0) {
                return "time does not rise";
            }
            if (type.equals("counter") && last.value().compareTo(point.value()) > 0) {
                return "a counter falls";
            }
        }
        points.add(point);
        return "";
    }
}
