package io.biplane.report.page;

import io.biplane.checker.history.Visible;
import io.biplane.report.outline.Account;
import io.biplane.report.outline.Expectation;
import io.biplane.report.page.JunitXml.Case;
import io.biplane.report.page.JunitXml.Ending;
import io.biplane.report.page.JunitXml.Suite;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code junit.xml} as surefire writes it: one suite a variant, one case a check and a threshold.
 * An undecided one is skipped, and a variant that was interrupted or never began has an error. The
 * failure message begins with the command that shows it again. GitLab shows only the content of
 * {@code failure}, so both are there too. A case's time is the virtual time of the run, so that
 * equal runs give equal files.
 */
public final class JunitReport implements ReportWriter {

    @Override
    public String format() {
        return "junit";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        List<Suite> suites = new ArrayList<>();
        for (Scenario asked : result.header().scenarios()) {
            Optional<VariantResult> ran = result.variants().stream()
                    .filter(one -> one.variant().equals(asked.variant()))
                    .findFirst();
            if (ran.isPresent() || result.verdict() == RunVerdict.INTERRUPTED) {
                suites.add(suite(result.header(), asked.variant(), ran));
            }
        }
        WholeFile.write(
                folder.resolve("junit.xml"),
                JunitXml.of(suites, "biplane.Run", attachment(folder)));
    }

    /**
     * The report's path from the working directory: GitLab and Jenkins resolve an attachment
     * against the workspace. A folder elsewhere gets the bare name, so that the file has no path of
     * this machine.
     */
    private static String attachment(Path folder) throws IOException {
        Path workspace = Path.of("").toRealPath();
        Path report = folder.toRealPath().resolve("report.html");
        Path shown =
                report.startsWith(workspace) ? workspace.relativize(report) : report.getFileName();
        return "[[ATTACHMENT|" + Visible.line(shown.toString()) + "]]";
    }

    /** @param ran empty when it never began */
    private static Suite suite(RunHeader header, Variant variant, Optional<VariantResult> ran) {
        String group = "scenarios." + header.first().name();
        String label = variant.label().isEmpty() ? "" : " [" + variant.label() + "]";
        String seconds =
                Html.format("%.3f", ran.map(one -> one.trace().endedAtNanos()).orElse(0L) / 1e9);
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("biplane.seed", String.valueOf(header.first().seed()));
        properties.put("biplane.build", header.buildId());
        ran.ifPresent(one -> properties.put("biplane.digest", one.trace().digest()));
        properties.put("biplane.replay", header.replayCommand());
        List<Case> cases = new ArrayList<>();
        ran.ifPresent(own -> {
            new Account(own)
                    .expectations()
                    .forEach(one -> cases.add(of(one, own, group, label, header.replayCommand())));
            // A note alone makes a run inconclusive, such as that of a step which never fired.
            own.findings()
                    .notes()
                    .forEach(note ->
                            cases.add(new Case(group, note + label, Ending.SKIPPED, note, "")));
        });
        if (ran.stream().allMatch(one -> one.verdict() == RunVerdict.INTERRUPTED)) {
            String message =
                    "interrupted " + (ran.isPresent() ? "at " + seconds + " s" : "before it began");
            cases.add(
                    new Case(group, "the run comes to its end" + label, Ending.ERROR, message, ""));
        }
        return new Suite(header.first().name() + label, seconds, properties, cases);
    }

    private static Case of(
            Expectation one, VariantResult variant, String group, String label, String replay) {
        String name = one.threshold()
                        .map(bound -> bound.threshold().text()
                                + (bound.step().isEmpty() ? "" : " [" + bound.step() + "]"))
                        .orElse(one.name())
                + label;
        String detail = (one.check().isPresent() ? "" : "measured ") + one.detail();
        List<String> lines =
                new ArrayList<>(List.of(detail, Visible.line(one.position().toString())));
        one.threshold().stream()
                .flatMap(bound -> variant.traffic().errorsBeside(bound).stream())
                .forEach(error -> lines.add(Visible.line(error.line())));
        lines.add(Visible.line(replay));
        return switch (one.outcome()) {
            case HELD -> new Case(group, name, Ending.PASSED, "", "");
            case UNKNOWN -> new Case(group, name, Ending.SKIPPED, detail, "");
            case BROKEN ->
                new Case(
                        group,
                        name,
                        Ending.FAILURE,
                        replay + ": " + detail,
                        String.join("\n", lines));
        };
    }
}
