package io.biplane.search.diff;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.diff.Parting.Read;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.threads.VariantThreads;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes two runs at the same time, until they part. */
public final class Comparer {
    private final CliEnvironment environment;
    private final String buildId;

    public Comparer(CliEnvironment environment, String buildId) {
        this.environment = environment;
        this.buildId = buildId;
    }

    /**
     * One variant of one side.
     *
     * @param index of the variant in its file
     */
    public record Variant(Side side, Scenario scenario, int index) {}

    /**
     * Compares them.
     *
     * @return empty when all events are the same
     */
    public Optional<Parting> compare(Variant first, Variant second, Course.Likeness likeness) {
        Meeting meeting = new Meeting();
        ScenarioEngine engine = environment.engine().get();
        // Each has to have a thread: they wait for each other.
        try (VariantThreads threads = VariantThreads.of(2)) {
            FutureTask<Read> one =
                    new FutureTask<>(() -> read(engine, first, new Course(meeting, likeness)));
            FutureTask<Read> other =
                    new FutureTask<>(() -> read(engine, second, new Course(meeting, likeness)));
            threads.executor().execute(one);
            threads.executor().execute(other);
            Read read = VariantThreads.result(one);
            Read otherRead = VariantThreads.result(other);
            if (environment.interruption().isRequested()) {
                throw new CommandFailure(
                        ExitCode.INTERRUPTED,
                        "interrupted after "
                                + Math.min(
                                        read.course().count(),
                                        otherRead.course().count())
                                + " events, which were the same");
            }
            read.digest().ifPresent(digest -> first.side().check(first.index(), digest));
            otherRead.digest().ifPresent(digest -> second.side().check(second.index(), digest));
            return meeting.isTogether()
                    ? Optional.empty()
                    : Optional.of(
                            Parting.of(label(first, second), meeting.partedAt(), read, otherRead));
        }
    }

    /** What tells a pair from the others. */
    private static String label(Variant first, Variant second) {
        return Stream.of(first, second)
                .map(variant -> variant.scenario().variant().label())
                .filter(label -> !label.isEmpty())
                .distinct()
                .collect(Collectors.joining(" against "));
    }

    private Read read(ScenarioEngine engine, Variant variant, Course course) {
        Side side = variant.side();
        RunHeader header =
                new RunHeader(List.of(variant.scenario()), side.file().file(), buildId, List.of());
        try {
            RunResult result = engine.run(
                    RunRequest.measuring(
                            header,
                            () -> course.isOver() || environment.interruption().isRequested()),
                    course);
            boolean isWhole = !course.isOver() && !environment.interruption().isRequested();
            return new Read(
                    side.name(),
                    course,
                    result.digests().stream().filter(d -> isWhole).findFirst(),
                    "");
        } catch (RunCrashed crash) {
            return new Read(
                    side.name(), course, Optional.empty(), String.valueOf(crash.getMessage()));
        } finally {
            course.end();
        }
    }
}
