package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.shrink.TestTrace;
import io.biplane.junit.threads.Confined;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * A load of the thread's run.
 *
 * @param name empty: the scenario's only one
 * @param fromNanos what was due earlier is left out
 * @param place where the test has said so, as words: each such stretch has to have operations
 */
record RunLoad(Optional<String> name, long fromNanos, String place) implements Load {
    /** Our choice: the time of a hundred steps that a test begins one behind the other. */
    private static final long AT_ONCE_NANOS = 100 * TestTrace.STEP_NANOS;

    RunLoad(Optional<String> name) {
        this(name, 0, "");
    }

    private Samples samples() {
        RunningTest test = RunningTest.here();
        test.trace().looksAtClients();
        List<Samples> all = test.run().loads().samples();
        if (name.isEmpty() && all.size() > 1) {
            throw RunningTest.mistake(new TestMistake("the scenario has the loads " + names(all)
                    + ", and a parameter of the type Load does not say which: take a Cluster, and"
                    + " name one by cluster.load(\"" + all.get(0).load() + "\")"));
        }
        return all.stream()
                .filter(load -> name.isEmpty() || load.load().equals(name.get()))
                .findFirst()
                .orElseThrow(() -> RunningTest.mistake(new TestMistake(
                        all.isEmpty()
                                ? "the scenario has no load"
                                : "there is no load '" + name.orElse("") + "'; the scenario has "
                                        + names(all))));
    }

    private static String names(List<Samples> loads) {
        return loads.stream().map(Samples::load).collect(Collectors.joining(", "));
    }

    /** An outage that goes on has ended no operation yet. */
    private Samples withWaiting() {
        return RunningTest.here().run().loads().samplesWithWaiting(samples().load());
    }

    private Samples.Window window() {
        return new Samples.Window(fromNanos, Long.MAX_VALUE);
    }

    /** Of nothing all times are zero. A test may ask too early, as long as it asks later, too. */
    private void claim(String what, boolean isSo) {
        RunningTest.here()
                .claims()
                .add(
                        "an operation of " + samples().load() + " " + what
                                + " in the time that the test asks about" + place,
                        isSo);
    }

    private OperationTotal claimed(Samples all) {
        OperationTotal total = all.withWaitsFrom(fromNanos).total("", window());
        claim("was due", total.ok() + total.errors() > 0);
        RunningTest.here().judges(spec());
        return total;
    }

    private Duration latency(ToLongFunction<LatencySummary> figure) {
        OperationTotal total = claimed(withWaiting());
        if (total.ok() + total.errors() > 0) {
            claim("got or awaited an answer", total.response().count() > 0);
        }
        long nanos = figure.applyAsLong(total.response());
        LatencySummary over =
                samples().withWaitsFrom(fromNanos).total("", window()).response();
        if ((total.ok() == 0 || nanos > over.maxNanos())
                && RunningTest.here().openTimes().ask()) {
            return ENDLESS;
        }
        long timeoutNanos = spec().timeoutNanos();
        return total.unanswered() > 0 && nanos >= timeoutNanos
                        || nanos >= over.maxNanos() && hasGivenUpEarlier()
                ? endless("clients of " + spec().name() + " have given up after their timeout of "
                        + DurationText.print(timeoutNanos))
                : Duration.ofNanos(nanos);
    }

    /** Whether a client of a closed load has given up within the stretch what was due before it. */
    private boolean hasGivenUpEarlier() {
        long timeoutNanos = spec().timeoutNanos();
        Samples.Window before =
                new Samples.Window(Math.max(0, fromNanos - timeoutNanos + 1), fromNanos);
        return spec().arrivals().model() == Arrivals.Model.CLOSED
                && samples().total("", before).response().maxNanos() >= timeoutNanos;
    }

    private static Duration endless(String why) {
        RunningTest.here().trace().remark(ENDLESS + " is Load.ENDLESS: " + why);
        return ENDLESS;
    }

    private LoadSpec spec() {
        return RunningTest.here().run().scenario().load(samples().load()).orElseThrow();
    }

    @Override
    public long acknowledged() {
        long ok = samples().total("", window()).ok();
        if (ok > 0) {
            claim("was due", true);
        }
        // Before all faults it is what a test waits for to begin, and judges nothing.
        if (RunningTest.here().faultsBeganAtNanos().findAny().isPresent()) {
            RunningTest.here().judges(spec());
        }
        return ok;
    }

    @Override
    public long errors() {
        claimed(withWaiting());
        return withCaught(samples())
                .withErrorsFrom(fromNanos)
                .total("", window())
                .errors();
    }

    /** A stretch that begins with a fault has what that met under way, as a bound of a file has. */
    private Samples withCaught(Samples all) {
        if (RunningTest.here()
                .faultsBeganAtNanos()
                .noneMatch(at -> Math.abs(at - fromNanos) < AT_ONCE_NANOS)) {
            return all;
        }
        Samples caught = all.copy();
        caught.setCalms(List.of(new Samples.Window(0, fromNanos)));
        return caught;
    }

    @Override
    public Duration p99() {
        return latency(LatencySummary::p99Nanos);
    }

    @Override
    public Duration slowest() {
        return latency(LatencySummary::maxNanos);
    }

    @Override
    public Duration unavailable() {
        Samples all = withWaiting();
        claimed(all);
        Samples.Gap gap = all.longestGap("", window());
        Samples.Window behind = new Samples.Window(gap.fromNanos() + gap.nanos(), Long.MAX_VALUE);
        Samples.Window past = new Samples.Window(fromNanos, RunningTest.here().nowNanos());
        boolean isOpen = all.acknowledged("", behind) == 0 || all.endsInRangeOutage("", past);
        if (isOpen && RunningTest.here().openTimes().ask()) {
            return ENDLESS;
        }
        LoadSpec load = spec();
        Samples.Window loaded = new Samples.Window(fromNanos, load.arrivals().untilNanos());
        boolean isAwaited = all.total("", window()).unanswered()
                > samples().total("", window()).unanswered();
        if (RunningTest.here().nowNanos() >= loaded.untilNanos()
                && !isAwaited
                && (all.endsInOutage("", loaded, load.workload().thinkNanosMax())
                        || all.endsInRangeOutage("", loaded))) {
            return endless("load " + load.name() + " has ended amid an outage, at "
                    + DurationText.print(loaded.untilNanos()));
        }
        return Duration.ofNanos(gap.nanos());
    }

    @Override
    public Load since(Duration from) {
        endBefore(from.toNanos(), List.of(spec())).ifPresent(end -> {
            throw RunningTest.mistake(new TestMistake("no operation is due from "
                    + DurationText.print(from.toNanos()) + " on: clients stop at " + end));
        });
        return new RunLoad(name, from.toNanos(), caller());
    }

    /**
     * All calls of the test's own code: a helper asks about another stretch for each of its
     * callers.
     */
    private static String caller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.dropWhile(frame -> isBetween(frame.getDeclaringClass()))
                        .takeWhile(frame -> isOwn(frame.getDeclaringClass()))
                        .filter(frame -> frame.getDeclaringClass().getClassLoader() != null)
                        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                        .collect(Collectors.joining(", called at ", " at ", "")));
    }

    private static boolean isOwn(Class<?> type) {
        return !type.getPackageName().equals(RunLoad.class.getPackageName())
                && !type.getPackageName().startsWith("org.junit.platform");
    }

    private static boolean isBetween(Class<?> type) {
        return type == RunLoad.class || type == Confined.class || Proxy.isProxyClass(type);
    }

    /**
     * What has ended the last of some loads by an instant, with the remedy; empty if one goes on,
     * or there is none.
     */
    static Optional<String> endBefore(long atNanos, List<LoadSpec> loads) {
        long horizonNanos = RunningTest.here().run().scenario().horizonNanos();
        return loads.stream()
                .map(load -> load.arrivals().untilNanos())
                .max(Long::compare)
                .filter(untilNanos -> untilNanos <= atNanos)
                .map(untilNanos -> untilNanos < horizonNanos
                        ? "their load's 'until' of " + DurationText.print(untilNanos)
                                + "; make that later, or leave it out"
                        : "the scenario's horizon of " + DurationText.print(horizonNanos)
                                + "; make that longer, in the file or by"
                                + " @Scenario(set = \"horizon=…\")");
    }
}
