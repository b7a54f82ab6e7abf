package io.biplane.report.swarm;

import io.biplane.report.outline.FailureWords;
import io.biplane.report.page.Html;
import io.biplane.report.page.JunitXml;
import io.biplane.report.page.JunitXml.Case;
import io.biplane.report.page.JunitXml.Ending;
import io.biplane.report.page.JunitXml.Suite;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * {@code junit.xml} as surefire writes it: a suite a scenario file, a case a seed, and one case a
 * floor that was missed, or for an interruption. A run that took another course in another process
 * is a failure too. A vacuous run, and one that ran out, is skipped. A failure's message begins
 * with the command that shows it again.
 */
final class SwarmJunit {
    private SwarmJunit() {}

    static String of(Swarm swarm, List<String> missed) {
        List<Suite> suites = new ArrayList<>();
        for (Swarm.File file : swarm.files()) {
            String name = swarm.nameOf(file);
            suites.add(suite(
                    name,
                    swarm.only(file).runs().stream()
                            .map(run -> of("swarm." + name, file, run))
                            .toList()));
        }
        Map<String, Integer> seen = new TreeMap<>();
        List<Case> floors = new ArrayList<>();
        for (String floor : missed) {
            String name = floor.substring(0, floor.indexOf(':'));
            int number = seen.merge(name, 1, Integer::sum);
            floors.add(new Case(
                    "swarm.floors",
                    number == 1 ? name : name + " " + number,
                    Ending.FAILURE,
                    floor,
                    floor));
        }
        if (!floors.isEmpty()) {
            suites.add(suite("floors", floors));
        }
        return JunitXml.of(suites, "biplane.Swarm", "");
    }

    private static Suite suite(String name, List<Case> cases) {
        return new Suite("swarm " + name, "0", Collections.emptyMap(), cases);
    }

    private static Case of(String group, Swarm.File file, SwarmRun run) {
        String name = "seed " + run.seed();
        if (run.verdict() == SwarmRun.Verdict.BROKEN
                || run.confirmation() == SwarmRun.Confirmation.DIFFERENT) {
            String detail = FailureWords.worstOf(run).orElse("diverged in another process")
                    + run.lesserFailures().stream()
                            .map(other ->
                                    "; " + FailureWords.of(other, run.run().orElseThrow()))
                            .collect(Collectors.joining());
            String replay = file.replayCommand(run);
            return new Case(
                    group, name, Ending.FAILURE, replay + ": " + detail, detail + "\n" + replay);
        }
        String why = Html.css(run.verdict()).replace('_', ' ')
                + run.undecided().map(text -> ": " + text).orElse("");
        return new Case(
                group,
                name,
                run.verdict() == SwarmRun.Verdict.HELD ? Ending.PASSED : Ending.SKIPPED,
                why,
                "");
    }
}
