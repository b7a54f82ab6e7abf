package io.biplane.scenario.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Sqitch's deploy scripts in the order of its plan. Source: the manual page sqitchchanges. */
final class SqitchLayout {
    static final String PLAN = "sqitch.plan";

    /** The first line that {@code sqitch add} writes. */
    static final Pattern HEADER = Pattern.compile("-- Deploy \\S+:\\S+ to \\w+\\n");

    /** A change, or a tag with its {@code @}. Other lines are pragmas and comments. */
    private static final Pattern ENTRY = Pattern.compile("(?m)^[ \\t]*\\+?[ \\t]*([^\\s%#+-]\\S*)");

    private SqitchLayout() {}

    /** @param paths of the SQL files */
    static List<String> order(Choice choice, String plan, Collection<String> paths) {
        String deploy = MigrationNames.folder(plan) + "deploy/";
        List<String> entries = ENTRY.matcher(choice.file(plan).text())
                .results()
                .map(entry -> entry.group(1))
                .toList();
        List<String> order = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            String change = entries.get(i);
            if (!change.startsWith("@")) {
                List<String> scripts = scripts(change, entries.subList(i + 1, entries.size()));
                scripts.stream()
                        .map(script -> deploy + script + ".sql")
                        .filter(paths::contains)
                        .findFirst()
                        .ifPresentOrElse(
                                order::add,
                                () -> choice.reject(
                                        plan,
                                        "the change '" + change + "' has no deploy script",
                                        "add " + deploy + scripts.getFirst() + ".sql"));
            }
        }
        for (String path : paths) {
            if (!order.contains(path)) {
                choice.skip(
                        path,
                        path.startsWith(deploy)
                                ? "it is not in the plan"
                                : "it is no deploy script");
            }
        }
        return order;
    }

    /** If a change is reworked later, its script is named after a tag between the two. */
    private static List<String> scripts(String change, List<String> later) {
        List<String> tagged = later.subList(0, Math.max(0, later.indexOf(change))).stream()
                .filter(entry -> entry.startsWith("@"))
                .map(tag -> change + tag)
                .toList();
        return tagged.isEmpty() ? List.of(change) : tagged;
    }
}
