package io.biplane.junit;

import io.biplane.junit.Trial.Run;
import io.biplane.junit.instance.OwnLifecycle;
import io.biplane.junit.instance.TestBody;
import io.biplane.junit.seeds.Attachment;
import io.biplane.junit.seeds.Found;
import io.biplane.junit.shrink.Part;
import io.biplane.junit.sim.Claims;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.swarm.SwarmRun;

import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One seed as an invocation of its own, with a full report.
 *
 * @param wanted the seed, or some of its run
 * @param why it is run
 * @param expected the kind of failure it showed before; empty when it may hold
 * @param limit how long it may take to make a failure smaller
 * @param begins is told when it does
 * @param alone the search that it stands for, whose claims it has to make true; empty when it is
 *     one seed of many
 */
record SeedInvocation(
        TestPlan plan,
        TestPlan.Wanted wanted,
        String why,
        String expected,
        Shrinking.Limit limit,
        Runnable begins,
        Optional<Search> alone)
        implements TestTemplateInvocationContext {
    private static final String STOPPED =
            "the search for a smaller run was interrupted, as by @Timeout";

    /** The one that was asked for. */
    static SeedInvocation wanted(TestPlan plan, TestPlan.Wanted wanted, Optional<Search> alone) {
        return new SeedInvocation(
                plan, wanted, "", "", Shrinking.Limit.ofWanted(plan), () -> {}, alone);
    }

    /** One that failed in an earlier run. */
    static SeedInvocation kept(Search search, long seed) {
        return new SeedInvocation(
                search.plan(),
                new TestPlan.Wanted(seed, Part.WHOLE),
                "failed before",
                search.kindOf(seed),
                Shrinking.Limit.ofRuns(search.plan()),
                search::tell,
                Optional.empty());
    }

    /** One that failed in this run's search. */
    static SeedInvocation found(Search search, Found found) {
        String times = found.times() == 1 ? "" : ", with " + found.times() + " seeds";
        return new SeedInvocation(
                search.plan(),
                new TestPlan.Wanted(found.seed(), Part.WHOLE),
                found.kind() + times,
                found.kind(),
                Shrinking.Limit.of(search),
                search::tell,
                Optional.empty());
    }

    @Override
    public String getDisplayName(int invocationIndex) {
        return "seed " + wanted.seed() + (why.isEmpty() ? "" : ": " + why);
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(new OwnLifecycle(this::run));
    }

    private void run(ExtensionContext context) {
        begins.run();
        long seed = wanted.seed();
        Path folder = plan.folders().report(plan.test().ofPackage(), seed);
        Claims claims = alone.map(Search::claims).orElseGet(Claims::new);
        Trial trial = new Trial(plan, new TestBody(context), claims);
        Run run = reported(trial, wanted.part(), folder);
        String repeated = "";
        if (plan.test().isApplication()) {
            TrialResult second =
                    trial.run(seed, wanted.part(), Optional.empty()).result();
            // The first run may have set static fields, which shifts its random values. A later one
            // counts then, as in a search, unless that would hide a failure.
            if (!isRepeated(run.result(), second)
                    && (second.isBroken() || !run.result().isBroken())) {
                run = reported(trial, wanted.part(), folder);
            }
            repeated = repetition(run.result(), second);
        }
        TrialResult result = run.result();
        plan.publishDigest(result, context);
        claims.publishUncaught(context);
        if (result.isBroken()) {
            // A known bug is looked at when its seed is asked for, and costs one run until then.
            boolean isKnown = (!why.isEmpty() || alone.isPresent()) && plan.isKnownBug(result);
            String text;
            try {
                text = told(context, trial, run, wanted.part().isWhole() && !isKnown, folder);
            } catch (RuntimeException stopped) {
                if (!Thread.currentThread().isInterrupted()) {
                    throw stopped;
                }
                text = FailureText.of(plan, run, wanted.part(), List.of(STOPPED), folder);
            }
            text += repeated;
            if (isKnown) {
                throw new TestAbortedException(
                        "fails as expected, " + plan.knownBug().get().value() + "\n" + text);
            }
            throw new AssertionFailedError(
                    text + notTheKnownBug(result) + notKept(result),
                    result.cause().orElse(null));
        }
        Attachment.publish(context, folder);
        String replay = FailureText.replay(plan.test(), seed, wanted.part());
        if (result.verdict() == SwarmRun.Verdict.RAN_OUT) {
            throw new AssertionFailedError(replay + "\nseed " + seed
                    + ": a check is undecided: " + result.detail() + "; see "
                    + folder.resolve("report.html"));
        }
        if (!expected.isEmpty()) {
            throw new AssertionFailedError(replay + "\nseed " + seed + " failed in the search ("
                    + expected
                    + ") but passes when it runs again: the test depends on something other than"
                    + " its seed, such as static state, or randomness and real time in a library"
                    + " (Akka's group routers, back-off and restart limits)");
        }
        result.skipped().ifPresent(assumption -> {
            throw assumption;
        });
        List<String> lacking = run.course().lacks(wanted.part());
        if (!lacking.isEmpty()) {
            throw new AssertionFailedError(
                    replay + "\nseed " + seed + " passes, but tests nothing: "
                            + String.join(", ", lacking)
                            + " of biplane.only did not take place. If the test has"
                            + " changed, run the whole seed:\n"
                            + FailureText.replay(plan.test(), seed, Part.WHOLE));
        }
        alone.ifPresent(search -> search.refuseWhatShowsNothing(List.of(result)));
    }

    private static boolean isRepeated(TrialResult first, TrialResult second) {
        return second.kind().equals(first.kind()) && second.digests().equals(first.digests());
    }

    /** Compares a failure with another run: an application may depend on more than its seed. */
    private static String repetition(TrialResult first, TrialResult second) {
        boolean isSameFailure = second.kind().equals(first.kind());
        if (isRepeated(first, second)) {
            return "\nThe seed ran twice, and the failure repeated exactly.\n";
        }
        return "\nThe seed ran twice, and did not repeat: the second run "
                + (isSameFailure
                        ? "failed in the same way after other events"
                        : second.isBroken() ? "failed with " + second.kind() : "passed")
                + ". Look for static state, and for threads, clocks or randomness in a library that"
                + " the agent does not rewrite.\n";
    }

    /** The failure of a run, or of the smallest part of it that has the same. */
    private String told(
            ExtensionContext context, Trial trial, Run run, boolean shrinks, Path folder) {
        Shrinking shrinking = new Shrinking(plan, trial, run);
        Part smallest = shrinks ? shrinking.smallest(limit) : wanted.part();
        Path own = smallest.equals(wanted.part()) ? folder : folder.resolve("smallest");
        Run told = own.equals(folder) ? run : reported(trial, smallest, own);
        boolean isSame = told.result().kind().equals(run.result().kind());
        Attachment.publish(context, isSame ? own : folder);
        return isSame
                ? FailureText.of(plan, told, smallest, shrinking.about(told), own)
                : FailureText.of(plan, run, wanted.part(), shrinking.unsure(), folder);
    }

    private String notKept(TrialResult failed) {
        return why.isEmpty() || !plan.keeps(failed) || plan.corpus().seeds().contains(wanted.seed())
                ? ""
                : "\nThe seed is not saved: " + plan.corpus().file() + " cannot be written.\n";
    }

    private String notTheKnownBug(TrialResult failed) {
        Optional<ExpectedToFail> unsaid = plan.knownBug().filter(bug -> !failed.says(bug));
        if (unsaid.isPresent()) {
            return "\nThis is not what @ExpectedToFail expects: it does not say '"
                    + String.join("' or '", unsaid.get().saying()) + "' for every failure.\n";
        }
        if (plan.knownBug().filter(bug -> !failed.shows(bug)).isEmpty()) {
            return "";
        }
        return "\nThis is not what @ExpectedToFail expects. Fix the test"
                + plan.knownBug()
                        .flatMap(failed::unexpected)
                        .filter(thrown ->
                                !failed.hasMistake() && !(thrown instanceof AssertionError))
                        .map(thrown -> "; if this exception is the bug, add throwing = "
                                + thrown.getClass().getSimpleName() + ".class\n")
                        .orElse(".\n");
    }

    private Run reported(Trial trial, Part part, Path folder) {
        return reported(plan, trial, wanted.seed(), part, folder);
    }

    /** Runs a seed, and writes its report. */
    static Run reported(TestPlan plan, Trial trial, long seed, Part part, Path folder) {
        try {
            Run run = trial.run(seed, part, Optional.of(folder));
            if (plan.commits().isMissing()) {
                return reported(plan, trial, seed, part, folder);
            }
            if (run.result().run().isPresent()) {
                for (ReportWriter writer : ReportWriter.installed()) {
                    writer.write(run.result().run().get(), folder);
                }
            }
            return run;
        } catch (IOException unwritable) {
            throw new UncheckedIOException("cannot write " + folder, unwritable);
        }
    }
}
