package io.biplane.report.swarm;

import io.biplane.checker.history.Visible;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;

import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * {@code junit.xml} as surefire writes it: a suite a scenario file, a case a seed, and one case a
 * floor that was missed, or for an interruption. A run that took another course in another process
 * is a failure too. A vacuous run, and one that ran out, is skipped. A failure's message begins
 * with the command that shows it again.
 */
final class SwarmJunit {
    private final XMLStreamWriter xml;

    private SwarmJunit(XMLStreamWriter xml) {
        this.xml = xml;
    }

    static String of(Swarm swarm, List<String> missed) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
            new SwarmJunit(xml).write(swarm, missed);
            xml.close();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException("a text in memory cannot be written", impossible);
        }
        return text.toString();
    }

    private void write(Swarm swarm, List<String> missed) throws XMLStreamException {
        xml.writeStartDocument("UTF-8", "1.0");
        line(0);
        xml.writeStartElement("testsuites");
        for (Swarm.File file : swarm.files()) {
            List<SwarmRun> runs = swarm.only(file).runs();
            String name = swarm.nameOf(file);
            suite(name, runs.size(), count(runs, true), count(runs, false));
            for (SwarmRun run : runs) {
                begin("swarm." + name, "seed " + run.seed());
                run(file, run);
            }
            end(1);
        }
        if (!missed.isEmpty()) {
            suite("floors", missed.size(), missed.size(), 0);
            // Some consumers keep one case of each name.
            Map<String, Integer> seen = new TreeMap<>();
            for (String floor : missed) {
                String name = floor.substring(0, floor.indexOf(':'));
                int number = seen.merge(name, 1, Integer::sum);
                begin("swarm.floors", number == 1 ? name : name + " " + number);
                failure(floor, floor);
                end(2);
            }
            end(1);
        }
        end(0);
        line(0);
        xml.writeEndDocument();
    }

    private static long count(List<SwarmRun> runs, boolean isBroken) {
        return runs.stream()
                .filter(run -> hasFailed(run) == isBroken)
                .filter(run -> isBroken || run.verdict() != SwarmRun.Verdict.HELD)
                .count();
    }

    private static boolean hasFailed(SwarmRun run) {
        return run.verdict() == SwarmRun.Verdict.BROKEN
                || run.confirmation() == SwarmRun.Confirmation.DIFFERENT;
    }

    private void suite(String name, long tests, long failures, long skipped)
            throws XMLStreamException {
        line(1);
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", "swarm " + Visible.line(name));
        xml.writeAttribute("tests", String.valueOf(tests));
        xml.writeAttribute("failures", String.valueOf(failures));
        xml.writeAttribute("errors", "0");
        xml.writeAttribute("skipped", String.valueOf(skipped));
        xml.writeAttribute("time", "0");
    }

    private void begin(String suite, String name) throws XMLStreamException {
        line(2);
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", Visible.line(suite));
        xml.writeAttribute("name", name);
        xml.writeAttribute("time", "0");
    }

    private void run(Swarm.File file, SwarmRun run) throws XMLStreamException {
        if (run.verdict() == SwarmRun.Verdict.HELD && !hasFailed(run)) {
            xml.writeEndElement();
            return;
        }
        if (hasFailed(run)) {
            String detail = FailureWords.worstOf(run).orElse("diverged in another process")
                    + run.lesserFailures().stream()
                            .map(other ->
                                    "; " + FailureWords.of(other, run.run().orElseThrow()))
                            .collect(Collectors.joining());
            String replay = file.replayCommand(run);
            failure(replay + ": " + detail, detail + "\n" + replay);
        } else {
            skipped(RunLines.word(run.verdict()).replace('_', ' ')
                    + run.undecided().map(why -> ": " + why).orElse(""));
        }
        end(2);
    }

    /** GitLab shows only the content; other consumers show the message. */
    private void failure(String message, String content) throws XMLStreamException {
        line(3);
        xml.writeStartElement("failure");
        // Surefire's reports count a failure without one as a success.
        xml.writeAttribute("type", "biplane.Swarm");
        xml.writeAttribute("message", Visible.lines(message));
        xml.writeCharacters(Visible.lines(content));
        xml.writeEndElement();
    }

    private void skipped(String message) throws XMLStreamException {
        line(3);
        xml.writeEmptyElement("skipped");
        xml.writeAttribute("message", Visible.lines(message));
    }

    private void end(int depth) throws XMLStreamException {
        line(depth);
        xml.writeEndElement();
    }

    private void line(int depth) throws XMLStreamException {
        xml.writeCharacters("\n" + "  ".repeat(depth));
    }
}
