package io.biplane.report.page;

import io.biplane.checker.history.Visible;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.testbed.files.WholeFile;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.Outcome;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * {@code junit.xml} as surefire writes it: one suite a variant, one case a check and a threshold.
 * An undecided one is skipped, and a variant that was interrupted or never began has an error. The
 * failure message begins with the command that shows it again. GitLab shows only the content of
 * {@code failure}, so both are there too. A case's time is the virtual time of the run, so that
 * equal runs give equal files.
 */
public final class JunitReport implements ReportWriter {
    /** @param lines its place in the file, and what else there is to say of a failure */
    private record Case(String name, Outcome outcome, String detail, List<String> lines) {}

    @Override
    public String format() {
        return "junit";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuites");
            for (Scenario asked : result.header().scenarios()) {
                Optional<VariantResult> ran = result.variants().stream()
                        .filter(one -> one.variant().equals(asked.variant()))
                        .findFirst();
                if (ran.isPresent() || result.verdict() == RunVerdict.INTERRUPTED) {
                    suite(xml, result, asked.variant(), ran, attachment(folder));
                }
            }
            xml.writeCharacters("\n");
            xml.writeEndElement();
            xml.writeCharacters("\n");
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IOException("cannot write junit.xml", e);
        }
        WholeFile.write(folder.resolve("junit.xml"), text.toString());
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
    private static void suite(
            XMLStreamWriter xml,
            RunResult result,
            Variant variant,
            Optional<VariantResult> ran,
            String attachment)
            throws XMLStreamException {
        List<Case> cases = ran.map(JunitReport::cases).orElse(List.of());
        String name = result.header().first().name();
        String label = variant.label().isEmpty() ? "" : " [" + variant.label() + "]";
        String replay = result.header().replayCommand();
        String seconds = String.format(
                Locale.ROOT, "%.3f", ran.map(one -> one.trace().endedAtNanos()).orElse(0L) / 1e9);
        int errors = ran.stream().allMatch(one -> one.verdict() == RunVerdict.INTERRUPTED) ? 1 : 0;
        line(xml, 1);
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", Visible.line(name + label));
        xml.writeAttribute("tests", String.valueOf(cases.size() + errors));
        xml.writeAttribute("failures", count(cases, Outcome.BROKEN));
        xml.writeAttribute("errors", String.valueOf(errors));
        xml.writeAttribute("skipped", count(cases, Outcome.UNKNOWN));
        xml.writeAttribute("time", seconds);
        line(xml, 2);
        xml.writeStartElement("properties");
        property(xml, "biplane.seed", String.valueOf(result.header().first().seed()));
        property(xml, "biplane.build", result.header().buildId());
        if (ran.isPresent()) {
            property(xml, "biplane.digest", ran.get().trace().digest());
        }
        property(xml, "biplane.replay", replay);
        line(xml, 2);
        xml.writeEndElement();
        for (Case one : cases) {
            // Some consumers keep one case of each name.
            begin(xml, name, one.name() + label);
            end(xml, one, replay, attachment);
        }
        if (errors > 0) {
            begin(xml, name, "the run comes to its end" + label);
            line(xml, 3);
            xml.writeEmptyElement("error");
            xml.writeAttribute("type", "biplane.Interrupted");
            xml.writeAttribute(
                    "message",
                    "interrupted "
                            + (ran.isPresent() ? "at " + seconds + " s" : "before it began"));
            line(xml, 2);
            xml.writeEndElement();
        }
        line(xml, 1);
        xml.writeEndElement();
    }

    private static List<Case> cases(VariantResult variant) {
        Stream<Case> checks = variant.findings().checks().stream().map(JunitReport::ofCheck);
        Stream<Case> thresholds =
                variant.findings().thresholds().stream().map(bound -> ofThreshold(bound, variant));
        // A note alone makes a run inconclusive, such as that of a step which never fired.
        Stream<Case> notes = variant.findings().notes().stream()
                .map(note -> new Case(note, Outcome.UNKNOWN, note, List.of()));
        return Stream.of(checks, thresholds, notes).flatMap(cases -> cases).toList();
    }

    private static Case ofCheck(CheckResult check) {
        return new Case(
                check.name(),
                check.outcome(),
                check.detail(),
                List.of(check.position().toString()));
    }

    private static Case ofThreshold(ThresholdResult result, VariantResult variant) {
        String step = result.step().isEmpty() ? "" : " [" + result.step() + "]";
        return new Case(
                result.threshold().text() + step,
                result.outcome(),
                "measured " + result.measured(),
                Stream.concat(
                                Stream.of(result.threshold().position().toString()),
                                variant.traffic().errorsBeside(result).stream()
                                        .map(ErrorTotal::line))
                        .toList());
    }

    private static void begin(XMLStreamWriter xml, String scenario, String name)
            throws XMLStreamException {
        line(xml, 2);
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", Visible.line("scenarios." + scenario));
        xml.writeAttribute("name", Visible.line(name));
        xml.writeAttribute("time", "0");
    }

    private static void end(XMLStreamWriter xml, Case one, String replay, String attachment)
            throws XMLStreamException {
        if (one.outcome() == Outcome.BROKEN) {
            line(xml, 3);
            xml.writeStartElement("failure");
            // Surefire's reports count a failure without one as a success.
            xml.writeAttribute("type", "biplane.Run");
            xml.writeAttribute("message", Visible.lines(replay + ": " + one.detail()));
            xml.writeCharacters(Visible.lines(one.detail()) + "\n");
            for (String line : one.lines()) {
                xml.writeCharacters(Visible.line(line) + "\n");
            }
            xml.writeCharacters(Visible.line(replay));
            xml.writeEndElement();
            line(xml, 3);
            xml.writeStartElement("system-out");
            xml.writeCharacters(attachment);
            xml.writeEndElement();
            line(xml, 2);
        } else if (one.outcome() == Outcome.UNKNOWN) {
            line(xml, 3);
            xml.writeEmptyElement("skipped");
            xml.writeAttribute("message", Visible.lines(one.detail()));
            line(xml, 2);
        }
        xml.writeEndElement();
    }

    private static void property(XMLStreamWriter xml, String name, String value)
            throws XMLStreamException {
        line(xml, 3);
        xml.writeEmptyElement("property");
        xml.writeAttribute("name", name);
        xml.writeAttribute("value", Visible.line(value));
    }

    private static void line(XMLStreamWriter xml, int depth) throws XMLStreamException {
        xml.writeCharacters("\n" + "  ".repeat(depth));
    }

    private static String count(List<Case> cases, Outcome outcome) {
        return String.valueOf(
                cases.stream().filter(one -> one.outcome() == outcome).count());
    }
}
