package io.biplane.cli.flags;

import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.search.process.CommandFailure;

import picocli.CommandLine.Option;

import java.util.Optional;
import java.util.stream.Collectors;

/** Which messages between machines a run keeps. */
public final class MessageFlags {
    @Option(
            names = "--messages",
            paramLabel = "STEP",
            description =
                    "Step (id or verb) whose messages are shown in messages.svg. Default: the first.")
    private Optional<String> step = Optional.empty();

    public boolean isGiven() {
        return step.isPresent();
    }

    /** The step whose messages are kept, if one is wanted; it has to be in the timeline. */
    public Optional<String> stepOf(Scenario scenario) {
        step.filter(name -> scenario.steps(name).isEmpty()).ifPresent(name -> {
            String known = scenario.timeline().stream()
                    .map(TimelineStep::id)
                    .collect(Collectors.joining(", "));
            throw CommandFailure.usage("--messages: the timeline has no step '" + name + "'; "
                    + (known.isEmpty() ? "it is empty" : "its steps are " + known));
        });
        return step;
    }
}
