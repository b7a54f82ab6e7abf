package io.biplane.cli.lint;

import com.fasterxml.jackson.core.JsonGenerator;

import io.biplane.scenario.script.BadScript;
import io.biplane.scenario.script.MigrationFiles;
import io.biplane.scenario.script.SqlFile;
import io.biplane.scenario.script.SqlScanner;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One SQL file: its statements, and the problems found so far. */
final class FileReport {
    /** @param code the SQLSTATE; empty if the file cannot be split into statements */
    private record Finding(Problem problem, Optional<String> code) {}

    private final String name;
    private final List<SqlStatement> statements = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    FileReport(Path path) throws IOException {
        name = path.toString();
        SourcePosition start = new SourcePosition(name, 1, 1, "");
        try {
            statements.addAll(
                    SqlScanner.statements(new SqlFile(name, MigrationFiles.text(path), start)));
        } catch (CharacterCodingException _) {
            Problem problem = new Problem(
                    start,
                    Problem.Kind.SYNTAX,
                    "not a text file in UTF-8",
                    Optional.of("save it as UTF-8"));
            findings.add(new Finding(problem, Optional.empty()));
        } catch (BadScript bad) {
            findings.add(new Finding(bad.problem(), Optional.empty()));
        }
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
        json.writeBooleanField("applied", isApplied);
        json.writeStringField("file", name);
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
