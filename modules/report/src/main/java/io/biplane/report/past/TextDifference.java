package io.biplane.report.past;

import io.biplane.scenario.source.YamlSecrets;

import java.util.ArrayList;
import java.util.List;

/** Lines of two scenarios that are not in both, by the longest common subsequence. */
public final class TextDifference {
    private TextDifference() {}

    /**
     * A line that one text has alone.
     *
     * @param isFirst whose it is
     */
    public record Line(boolean isFirst, String text) {}

    /** In the order of the texts; of a changed line the first text's form comes first. */
    public static List<Line> of(List<String> first, List<String> second) {
        // lengths[i][j]: of the longest common subsequence of what follows line i and line j.
        int[][] lengths = new int[first.size() + 1][second.size() + 1];
        for (int i = first.size() - 1; i >= 0; i--) {
            for (int j = second.size() - 1; j >= 0; j--) {
                lengths[i][j] = first.get(i).equals(second.get(j))
                        ? lengths[i + 1][j + 1] + 1
                        : Math.max(lengths[i + 1][j], lengths[i][j + 1]);
            }
        }
        List<Line> lines = new ArrayList<>();
        int i = 0;
        int j = 0;
        while (i < first.size() || j < second.size()) {
            if (i < first.size() && j < second.size() && first.get(i).equals(second.get(j))) {
                i++;
                j++;
            } else if (j == second.size()
                    || i < first.size() && lengths[i + 1][j] >= lengths[i][j + 1]) {
                lines.add(new Line(true, shown(first, i++)));
            } else {
                lines.add(new Line(false, shown(second, j++)));
            }
        }
        return lines;
    }

    /** Without secrets. The line before it may name the setting whose value it has. */
    private static String shown(List<String> lines, int index) {
        String before = index == 0 ? "" : lines.get(index - 1);
        String both = YamlSecrets.redact(before + "\n" + lines.get(index));
        return both.substring(both.lastIndexOf('\n') + 1);
    }
}
