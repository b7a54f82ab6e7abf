package io.biplane.gateway.demo;

import io.biplane.checker.history.Visible;
import io.biplane.gateway.served.ServedCluster;
import io.biplane.gateway.strike.Campaign;
import io.biplane.gateway.strike.Repetition;
import io.biplane.gateway.strike.Tally;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.live.ExecRequest;
import io.biplane.runner.live.LiveEngine.CannotServe;
import io.biplane.runner.live.Terminal;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.sql.parse.Secrets;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.strike.Sequences;
import io.biplane.testbed.strike.StrikeRules;
import io.biplane.testbed.strike.TestEnding;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * {@code biplane exec --every-commit}: the command is one test, and each run has a fresh cluster.
 */
@NullMarked
final class StruckExec implements Campaign.Test {
    private static final long POLL_MILLIS = 50;

    // The exit codes of all commands.
    private static final int FINDING = 1;
    private static final int INCONCLUSIVE = 3;

    private final ExecRequest request;
    private final ExecRequest.EveryCommit strikes;
    private final Terminal terminal;
    private final ScenarioFile file;
    private final Path log;

    StruckExec(
            ExecRequest request,
            ExecRequest.EveryCommit strikes,
            ScenarioFile file,
            Terminal terminal) {
        this.request = request;
        this.strikes = strikes;
        this.terminal = terminal;
        this.file = file;
        this.log = strikes.folder().resolve("repetitions.log");
    }

    /** Returns the exit code; empty after Ctrl-C. */
    OptionalInt run() throws IOException {
        Campaign.conflict(scenario(request.seed())).ifPresent(why -> {
            throw new CannotServe("--every-commit " + why);
        });
        Campaign campaign = new Campaign(
                rules(),
                strikes.point(),
                strikes.budgetNanos(),
                terminal.interrupted(),
                this::print);
        Files.createDirectories(strikes.folder());
        campaign.strike(this, List.of());
        Tally tally = campaign.tally();
        tally.findings().forEach(finding -> terminal.err().print(Visible.lines(finding) + "\n"));
        print(tally.conclude(name(), strikes.folder().resolve("report.html")));
        if (terminal.interrupted().getAsBoolean()) {
            return OptionalInt.empty();
        }
        if (!tally.findings().isEmpty()) {
            return OptionalInt.of(FINDING);
        }
        if (tally.isConclusive()) {
            return OptionalInt.of(0);
        }
        if (!strikes.point().isEmpty() && !tally.knownPoints().contains(strikes.point())) {
            throw new CannotServe(
                    "--point " + strikes.point() + " is no point of this command; use one of "
                            + String.join(", ", tally.knownPoints()));
        }
        print("inconclusive: no commit was struck");
        return OptionalInt.of(INCONCLUSIVE);
    }

    private StrikeRules rules() {
        try {
            return StrikeRules.read(Path.of(StrikeRules.FILE));
        } catch (IllegalArgumentException bad) {
            throw new CannotServe(String.valueOf(bad.getMessage()));
        }
    }

    private Scenario scenario(long seed) {
        try {
            return file.scenarios(seed).getFirst();
        } catch (InvalidScenario invalid) {
            throw new CannotServe(invalid.getMessage());
        }
    }

    /** Without the arguments, which may hold secrets. */
    @Override
    public String name() {
        return request.command().getFirst();
    }

    @Override
    public String command(String point) {
        List<Object> words = new ArrayList<>(
                List.of("exec", "--every-commit", "--point", point, "--seed", request.seed()));
        request.setUp().forEach(path -> words.addAll(List.of("--setup", path)));
        request.scenario().ifPresent(words::add);
        words.add("--");
        request.command().stream().map(Secrets::redactText).forEach(words::add);
        return ShellWord.biplane(words.toArray());
    }

    @Override
    public TestEnding repeat(Repetition repetition) {
        TestEnding ending = run(repetition, repetition.isSecondReference());
        if (repetition.isSecondReference() && ending.kind() == TestEnding.Kind.FAILED) {
            // The command may expect the ids that it usually gets.
            ending = run(repetition, false);
        }
        boolean isReference = repetition.isFirstReference() || repetition.isSecondReference();
        if (isReference
                && ending.kind() != TestEnding.Kind.PASSED
                && !terminal.interrupted().getAsBoolean()) {
            throw new CannotServe("the command fails without any fault: " + ending.detail()
                    + (repetition.isFirstReference()
                            ? ". Make it pass with biplane exec alone; --setup creates its tables"
                            : ", when it runs a second time. Let it keep no state outside the database; its output is in "
                                    + log));
        }
        return ending;
    }

    private TestEnding run(Repetition repetition, boolean advancesSequences) {
        long seed = repetition.isSecondReference() ? request.seed() ^ 2 : request.seed();
        try (ServedCluster cluster = new ServedCluster(scenario(seed), Runnable::run)) {
            int port = listen(cluster);
            if (advancesSequences) {
                cluster.call(() -> Sequences.advances(cluster.clusters()))
                        .forEach(one -> cluster.execute(one.virtualCluster(), List.of(one.sql())));
            }
            repetition.begin(cluster, Optional::empty);
            TestEnding ending = runCommand(repetition, port);
            repetition.end(ending.kind() != TestEnding.Kind.PASSED, false);
            if (repetition.isFirstReference()
                    && !cluster.wasReached()
                    && !terminal.interrupted().getAsBoolean()) {
                throw new CannotServe("the command never connected to the cluster"
                        + (ending.detail().isEmpty() ? "" : ", and ended with " + ending.detail())
                        + ". Let it take its address from the variable DATABASE_URL");
            }
            return ending;
        }
    }

    private static int listen(ServedCluster cluster) {
        try {
            return cluster.listen(cluster.home());
        } catch (IllegalStateException failure) {
            throw failure.getCause() instanceof SetUpFailed refused
                    ? new CannotServe(String.valueOf(refused.getMessage()))
                    : failure;
        }
    }

    /** Only the first run prints to the terminal. */
    private TestEnding runCommand(Repetition repetition, int port) {
        String url = "postgresql://root@" + ServedCluster.HOST + ":" + port
                + "/defaultdb?sslmode=disable";
        try (ChildProcess child = new ChildProcess(
                request.command(),
                Collections.singletonMap("DATABASE_URL", url),
                Optional.of(log).filter(_ -> !repetition.isFirstReference()))) {
            while (!terminal.interrupted().getAsBoolean() && !repetition.isOverdue()) {
                OptionalInt code = child.await(POLL_MILLIS);
                if (code.isPresent()) {
                    return code.getAsInt() == 0
                            ? TestEnding.PASSED
                            : new TestEnding(
                                    TestEnding.Kind.FAILED, "exit code " + code.getAsInt());
                }
            }
            repetition.end(true, false);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return new TestEnding(TestEnding.Kind.HUNG, "it did not end, and was terminated");
    }

    private void print(String text) {
        terminal.err().print("biplane: " + Visible.lines(text.strip()) + "\n");
        terminal.err().flush();
    }
}
