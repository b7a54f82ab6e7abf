package io.biplane.cli.command;

import io.biplane.cli.lint.RemarkJson;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.source.Note;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What {@code lint} says of one file, for programs.
 *
 * @param variants names of its variants; one empty name when nothing is compared; none of a file
 *     with problems
 * @param expanded the file as its seed makes it, when that is wanted
 */
record LintJson(
        Optional<String> expanded,
        String file,
        List<RemarkJson> notes,
        List<RemarkJson> problems,
        List<String> variants) {
    static LintJson of(ScenarioFile file, List<Note> notes, boolean isExpanded)
            throws InvalidScenario {
        List<String> variants = file.scenarios(file.seed()).stream()
                .map(scenario -> scenario.variant().label())
                .toList();
        Optional<String> text =
                isExpanded ? Optional.of(file.expanded(file.seed())) : Optional.empty();
        return new LintJson(
                text,
                file.file(),
                notes.stream().map(RemarkJson::of).toList(),
                List.of(),
                variants);
    }

    static LintJson of(Path file, InvalidScenario invalid) {
        List<RemarkJson> problems =
                invalid.problems().stream().map(RemarkJson::of).toList();
        return new LintJson(Optional.empty(), file.toString(), List.of(), problems, List.of());
    }

    boolean isSound() {
        return problems.isEmpty();
    }
}
