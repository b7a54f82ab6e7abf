package io.biplane.bench.mutants;

import io.biplane.bench.figure.Median;
import io.biplane.runner.sweep.FailureClass;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** What was found of a catalogue's bugs, for people: the table, and the stories it points to. */
record FindingPages(Findings findings, List<PlantedBug> catalogue) {
    static final String TABLE = "table.md";
    static final String STORIES = "stories.md";

    private static final String ORIGIN =
            "Written by `./biplane mutants`; `docs/validation.md` explains the method.";
    /** Of the bugs that make a property fire, so many are named. */
    private static final int NAMED_MAX = 3;

    String table() {
        StringBuilder text = new StringBuilder("# Mutants and the checks that detect them\n\n");
        text.append(ORIGIN).append(" Time is that of one processor.\n\n");
        text.append(summary()).append('\n');
        String area = "";
        for (PlantedBug bug : catalogue) {
            if (!bug.area().equals(area)) {
                area = bug.area();
                text.append("\n## ").append(area).append("\n\n");
                text.append("| mutant | change | scenario | seeds | time | what caught it")
                        .append(" | shrunk |\n|---|---|---|---|---|---|---|\n");
            }
            text.append(row(bug)).append('\n');
        }
        return text.append(shrinking()).append(properties()).toString();
    }

    private String summary() {
        return String.format(
                Locale.ROOT,
                "%d bugs, %d looked for, %d found. Of %d [properties](#properties) they make %d fire.",
                catalogue.size(),
                catalogue.stream().filter(bug -> findings.of(bug).isPresent()).count(),
                catalogue.stream().filter(findings::isFound).count(),
                Property.all().size(),
                Property.all().stream().filter(each -> !firing(each).isEmpty()).count());
    }

    private String row(PlantedBug bug) {
        String head = "| `" + bug.name() + "` | " + cell(bug.plants()) + " | ";
        Optional<Finding> known = findings.of(bug);
        if (known.isEmpty()) {
            return head + "| | | not looked for yet | |";
        }
        Finding finding = known.get();
        String caught = finding.isFound()
                ? "`" + cell(FailureClass.inWords(finding.caught().worst())) + "`"
                : "**nothing** (" + finding.reached() + " seeds met it): "
                        + (bug.survives().isEmpty() ? "not classified yet" : bug.survives());
        String shrunk = finding.shrunk()
                .map(small -> " [" + small.words() + "](" + STORIES + "#" + bug.name() + ")")
                .orElse("");
        return head + finding.plan().scenario() + " | " + finding.seeds() + " | "
                + finding.seconds() + " s | " + caught + " |" + shrunk + " |";
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }

    private String shrinking() {
        List<Shrunk> all = catalogue.stream()
                .flatMap(bug -> findings.of(bug).flatMap(Finding::shrunk).stream())
                .toList();
        if (all.isEmpty()) {
            return "";
        }
        return "\n## Shrinking\n\n| until the failure | runs that had any | median gone |\n"
                + "|---|---|---|\n"
                + gone("operations", all, amount -> amount.size().operations())
                + gone("steps", all, amount -> amount.size().steps())
                + gone("faults among them", all, Shrunk.Amount::faults)
                + gone("decisions", all, Shrunk.Amount::decisions)
                + gone("virtual time", all, amount -> amount.size().nanos())
                + String.format(
                        Locale.ROOT,
                        "\n%d runs were shrunk, in a median of %.0f s; %d of the results fail alike in"
                                + " %d of %d replays.\n",
                        all.size(),
                        Median.of(all.stream()
                                .map(each -> (double) each.seconds())
                                .toList()),
                        all.stream()
                                .filter(each -> each.replays() == Shrunk.REPLAYS)
                                .count(),
                        Shrunk.REPLAYS,
                        Shrunk.REPLAYS);
    }

    private static String gone(String what, List<Shrunk> all, ToLongFunction<Shrunk.Amount> count) {
        List<Double> shares = new ArrayList<>();
        for (Shrunk each : all) {
            long before = count.applyAsLong(each.before());
            if (before > 0) {
                shares.add(100 - 100.0 * count.applyAsLong(each.after()) / before);
            }
        }
        return shares.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT,
                        "| %s | %d | %.1f %% |\n",
                        what,
                        shares.size(),
                        Median.of(shares));
    }

    private String properties() {
        StringBuilder text = new StringBuilder("\n## Properties\n");
        String group = "";
        for (Property property : Property.all()) {
            if (!property.group().equals(group)) {
                group = property.group();
                text.append("\n| ").append(group).append(" | bugs | among them |\n|---|---|---|\n");
            }
            List<PlantedBug> bugs = firing(property);
            String named = bugs.stream()
                    .limit(NAMED_MAX)
                    .map(bug -> "`" + bug.name() + "`")
                    .collect(Collectors.joining(", "));
            text.append("| " + property.name() + " | " + bugs.size() + " | ")
                    .append(bugs.isEmpty() ? "**none**" : named)
                    .append(" |\n");
        }
        return text.toString();
    }

    /** The bugs that were found with a property broken. */
    List<PlantedBug> firing(Property property) {
        return catalogue.stream()
                .filter(bug -> findings.of(bug).filter(property::firesIn).isPresent())
                .toList();
    }

    String stories() {
        StringBuilder text = new StringBuilder("# Shrunk runs of the mutants\n\n" + ORIGIN + "\n");
        for (PlantedBug bug : catalogue) {
            findings.of(bug)
                    .flatMap(Finding::shrunk)
                    .ifPresent(small -> text.append(story(bug, small)));
        }
        return text.toString();
    }

    private static String story(PlantedBug bug, Shrunk small) {
        return "\n## " + bug.name() + "\n\nPlanted: " + bug.plants() + ". Left: "
                + small.after().size() + "; was " + small.before().size() + ".\n\n```\n"
                + String.join("\n", small.story()) + "\n```\n";
    }
}
