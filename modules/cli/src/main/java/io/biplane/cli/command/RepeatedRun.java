package io.biplane.cli.command;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.store.Aside;
import io.biplane.search.store.RunDirectory;
import io.biplane.search.threads.VariantThreads;
import io.biplane.testbed.detail.Following;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A past run, run again to learn what its folder does not hold. A run is a function of its
 * scenario, seed and build, so its trace has to equal the recorded one. It is done aside: the
 * recorded files stay as they are.
 */
final class RepeatedRun {
    private final CliEnvironment environment;
    private final RunDirectory past;

    RepeatedRun(CliEnvironment environment, RunDirectory past) {
        this.environment = environment;
        this.past = past;
    }

    /** What the run was asked for. */
    RunHeader header() throws InvalidScenario {
        return new RunHeader(
                past.file().scenarios(past.line().seed()),
                past.line().file(),
                past.line().buildId(),
                past.line().overrides());
    }

    /**
     * Runs it.
     *
     * @param purpose end of the sentence that says why, for the user who waits
     * @throws CommandFailure when the user interrupts it or its trace differs
     */
    RunResult run(String purpose, Following following) throws InvalidScenario, IOException {
        return run(purpose, following, Optional.empty());
    }

    /**
     * Runs it.
     *
     * @param messagesOf the step whose messages are kept; empty: the first that fires
     */
    RunResult run(String purpose, Following following, Optional<String> messagesOf)
            throws InvalidScenario, IOException {
        say("running " + past.line().file() + " with seed " + past.line().seed() + " again, "
                + purpose);
        RunResult result = repeat(header(), following, messagesOf);
        if (environment.interruption().isRequested()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted; nothing was written");
        }
        List<String> digests = result.digests();
        if (!digests.equals(past.line().digests())) {
            throw new CommandFailure(
                    ExitCode.DIVERGED,
                    "the rerun diverged: trace " + digests + ", recorded "
                            + past.line().digests() + "; nothing was written");
        }
        return result;
    }

    void say(String text) {
        environment.tell(text);
    }

    private RunResult repeat(RunHeader header, Following following, Optional<String> messagesOf)
            throws IOException {
        if (!past.line().isInterrupted()) {
            return repeat(header, following, messagesOf, UnaryOperator.identity());
        }
        // Each variant came as far as it did.
        List<VariantResult> variants = new ArrayList<>();
        for (int i = 0; i < past.line().untilNanos().size(); i++) {
            int variant = i;
            variants.addAll(repeat(
                            header.only(header.scenarios().get(i)),
                            following,
                            messagesOf,
                            request -> past.line().asFarAsRecorded(request, variant))
                    .variants());
        }
        return RunResult.of(header, variants);
    }

    private RunResult repeat(
            RunHeader header,
            Following following,
            Optional<String> messagesOf,
            UnaryOperator<RunRequest> cut)
            throws IOException {
        try (Aside aside = Aside.create();
                Interruption.Polling polling = environment.interruption().poll();
                VariantThreads threads = VariantThreads.of(Math.min(
                        header.scenarios().size(), Runtime.getRuntime().availableProcessors()))) {
            RunRequest request = new RunRequest(
                            header,
                            aside.path(),
                            1_000_000_000L,
                            environment.interruption()::isRequested)
                    .on(threads.executor())
                    .following(following)
                    .keepingMessagesOf(messagesOf);
            return environment
                    .engine()
                    .get()
                    .runAsFarAsItGoes(cut.apply(request), RunObserver.NONE);
        } catch (RunCrashed crash) {
            if (RunCrashed.origin(crash) instanceof UncheckedIOException unwritable) {
                throw CommandFailure.unwritable(
                        "the run's files into " + System.getProperty("java.io.tmpdir"),
                        unwritable.getCause(),
                        "set BIPLANE_JAVA_OPTS=-Djava.io.tmpdir=FOLDER");
            }
            throw crash;
        }
    }
}
