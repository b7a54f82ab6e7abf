package io.biplane.cli.lint;

import io.biplane.scenario.migration.Migration;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One SQL file: its statements, and the problems found so far. */
final class FileReport {
    /** @param code the SQLSTATE; empty unless a statement was refused */
    private record Finding(Problem problem, Optional<String> code) {}

    private final String name;
    private final String layout;
    private final List<SqlStatement> statements = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private boolean isChosen;

    FileReport(String name, String layout) {
        this.name = name;
        this.layout = layout;
    }

    /** The file is to be applied. */
    void choose(Migration migration) {
        isChosen = true;
        statements.addAll(migration.statements());
    }

    boolean isChosen() {
        return isChosen;
    }

    void add(Note note) {
        notes.add(note);
    }

    void add(Problem problem) {
        findings.add(new Finding(problem, Optional.empty()));
    }

    String name() {
        return name;
    }

    List<SqlStatement> statements() {
        return statements;
    }

    List<Problem> problems() {
        return findings.stream().map(Finding::problem).toList();
    }

    void refused(Problem problem, String code) {
        findings.add(new Finding(problem, Optional.of(code)));
    }

    record Json(
            boolean applied,
            String file,
            String layout,
            List<RemarkJson> notes,
            List<RemarkJson> problems,
            int statements) {}

    Json json(boolean isApplied) {
        return new Json(
                isApplied && isChosen,
                name,
                layout,
                notes.stream().map(RemarkJson::of).toList(),
                findings.stream()
                        .map(one -> RemarkJson.of(one.problem(), one.code(), Optional.empty()))
                        .toList(),
                statements.size());
    }
}
