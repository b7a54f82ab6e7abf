package io.biplane.cli.lint;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.scenario.migration.Migration;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;

import java.io.IOException;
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

    void write(JsonGenerator json, boolean isApplied) throws IOException {
        json.writeStartObject();
        json.writeBooleanField("applied", isApplied && isChosen);
        json.writeStringField("file", name);
        json.writeStringField("layout", layout);
        json.writeArrayFieldStart("notes");
        for (Note note : notes) {
            json.writeStartObject();
            json.writeNumberField("column", note.position().column());
            json.writeNumberField("line", note.position().line());
            json.writeStringField("message", note.text());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("problems");
        for (Finding finding : findings) {
            Problem problem = finding.problem();
            json.writeStartObject();
            if (finding.code().isPresent()) {
                json.writeStringField("code", finding.code().get());
            }
            json.writeNumberField("column", problem.position().column());
            json.writeNumberField("line", problem.position().line());
            json.writeStringField("message", problem.message());
            if (problem.remedy().isPresent()) {
                json.writeStringField("remedy", problem.remedy().get());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeNumberField("statements", statements.size());
        json.writeEndObject();
    }
}
