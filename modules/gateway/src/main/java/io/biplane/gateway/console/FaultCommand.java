package io.biplane.gateway.console;

import io.biplane.runner.LiveRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts;

import java.util.stream.Collectors;

/** {@code \fault}: any verb of the scenario language, now. */
final class FaultCommand implements ConsoleCommand {
    static final String HELP =
            "\\fault kill n2 | drain n3 | isolate: n1, for: 10s | heal    any step of a scenario";

    private final LiveRun run;
    private final StepReader steps;

    FaultCommand(LiveRun run, StepReader steps) {
        this.run = run;
        this.steps = steps;
    }

    @Override
    public String name() {
        return "fault";
    }

    @Override
    public void perform(String rest, Answer answer) {
        if (rest.isBlank()) {
            answer.error(HELP);
        } else {
            begin(run, steps, rest, answer);
        }
    }

    /** Begins a step, or says what is wrong with it. */
    static void begin(LiveRun run, StepReader steps, String typed, Answer answer) {
        try {
            TimelineStep step = steps.read(run.simulation().nowNanos() - run.zeroNanos(), typed);
            answer.last(step.id() + remedy(step));
            run.begin(step);
        } catch (InvalidScenario invalid) {
            answer.error(invalid.problems().stream()
                    .map(FaultCommand::words)
                    .collect(Collectors.joining("\n")));
        }
    }

    /** How to end what does not end by itself. */
    private static String remedy(TimelineStep step) {
        if (step.forNanos().isPresent() || !step.verb().facts().heals()) {
            return "";
        }
        if (step.verb().facts().course() == VerbFacts.Course.WAITS) {
            return " (waits for a transaction that writes; \\fault heal " + step.id()
                    + " withdraws it)";
        }
        return step.verb().facts().course() == VerbFacts.Course.LASTS
                ? " (\\fault heal " + step.id() + " ends it)"
                : " (\\fault restart NODE starts what it ended)";
    }

    /** Without place and line, which the person did not write. */
    private static String words(Problem problem) {
        return problem.message()
                + problem.remedy().map(text -> " (" + text + ")").orElse("");
    }
}
