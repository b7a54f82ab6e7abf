package io.biplane.runner.own;

import io.biplane.runner.api.CheckResult;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.HistoryChecker;
import io.biplane.testbed.workload.Workload;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * A class of the user's that a scenario names.
 *
 * @param name with its package: {@code shop.TicketSales}
 * @param kind what it has to be
 */
public record OwnClass<T>(String name, Class<T> kind) {
    /** Why a class cannot be used, and what to do about it. */
    private static final class Unfit extends Exception {
        private static final long serialVersionUID = 1L;

        private final String remedy;

        Unfit(String message, String remedy) {
            super(message);
            this.remedy = remedy;
        }
    }

    /**
     * The classes that a file names; all of them can be used.
     *
     * @throws InvalidScenario with those that cannot, and where they are named
     */
    public static List<Class<?>> require(ScenarioFile file) throws InvalidScenario {
        return require(file.scenarios(file.seed()), Scenario::loads);
    }

    /**
     * What it takes to judge stored histories, which is no workload.
     *
     * @throws InvalidScenario with the checkers that cannot be used, and where they are named
     */
    public static void requireCheckers(List<Scenario> variants) throws InvalidScenario {
        require(variants, scenario -> List.of());
    }

    private static List<Class<?>> require(
            List<Scenario> variants, Function<Scenario, List<LoadSpec>> loads)
            throws InvalidScenario {
        Set<Class<?>> found = new LinkedHashSet<>();
        Set<Problem> problems = new LinkedHashSet<>();
        for (Scenario scenario : variants) {
            for (LoadSpec load : loads.apply(scenario)) {
                if (load.workload() instanceof WorkloadSpec.Own own) {
                    workload(own.className()).look(load.position(), found, problems);
                }
            }
            for (Check check : scenario.expectations().always()) {
                check.ownClass()
                        .ifPresent(name -> new OwnClass<>(name, HistoryChecker.class)
                                .look(check.position(), found, problems));
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidScenario(new ArrayList<>(problems));
        }
        return List.copyOf(found);
    }

    private static OwnClass<Workload> workload(String name) {
        return new OwnClass<>(name, Workload.class);
    }

    /** Whether a workload's class, which was found to be fit, is {@link Workload.Independent}. */
    public static boolean isIndependent(String name) {
        try {
            return Workload.Independent.class.isAssignableFrom(
                    workload(name).constructor().getDeclaringClass());
        } catch (Unfit unfit) {
            throw new IllegalArgumentException(unfit.getMessage() + ": " + unfit.remedy, unfit);
        }
    }

    /** What the clients of a load do, whose class was found to be fit. */
    public static Workload workloadOf(String name) {
        try {
            return new OwnWorkload(workload(name), workload(name).create());
        } catch (Unfit unfit) {
            throw new IllegalArgumentException(unfit.getMessage() + ": " + unfit.remedy, unfit);
        }
    }

    /**
     * What a class finds in a history. A checker that throws has not shown that anything holds, and
     * its run has a report all the same. Only by an assertion has it shown that anything is broken.
     */
    public static Finding check(String name, List<HistoryEvent> history) {
        OwnClass<HistoryChecker> checker = new OwnClass<>(name, HistoryChecker.class);
        try {
            Finding found = checker.create().check(history);
            return found == null ? failed("the checker returned null, which is no Finding") : found;
        } catch (Unfit unfit) {
            return failed(unfit.getMessage() + ": " + unfit.remedy);
        } catch (AssertionError asserted) {
            return undated("the checker threw " + checker.told(asserted));
        } catch (Exception | Error thrown) {
            // Other languages of the JVM throw checked exceptions without a word.
            return failed("the checker threw " + checker.told(thrown));
        }
    }

    private static Finding failed(String mistake) {
        return undated(mistake).signed(CheckResult.CHECKER_FAILED);
    }

    private static Finding undated(String mistake) {
        return new Finding(Outcome.BROKEN, mistake, OptionalLong.empty());
    }

    private void look(SourcePosition position, Set<Class<?>> found, Set<Problem> problems) {
        try {
            found.add(constructor().getDeclaringClass());
        } catch (Unfit unfit) {
            problems.add(new Problem(
                    position, Problem.Kind.MEANING, unfit.getMessage(), Optional.of(unfit.remedy)));
        }
    }

    private T create() throws Unfit {
        try {
            return constructor().newInstance();
        } catch (ReflectiveOperationException failed) {
            Throwable thrown = failed.getCause() == null ? failed : failed.getCause();
            throw new Unfit(
                    "class '" + name + "' cannot be made: its constructor threw " + told(thrown),
                    "fix its constructor");
        }
    }

    private Constructor<? extends T> constructor() throws Unfit {
        try {
            Class<?> found = Class.forName(name, false, UserClassPath.loader());
            if (!kind.isAssignableFrom(found)) {
                throw new Unfit(
                        "class '" + name + "' is no " + kind.getSimpleName(),
                        "let it implement " + kind.getName());
            }
            Constructor<? extends T> constructor = found.asSubclass(kind).getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor;
        } catch (ClassNotFoundException missing) {
            throw new Unfit(
                    "there is no class '" + name + "' on the class path", UserClassPath.remedy());
        } catch (NoSuchMethodException missing) {
            throw new Unfit(
                    "class '" + name + "' has no constructor without parameters",
                    "add one; a class within another has to be static");
        }
    }

    /** {@code NullPointerException at TicketSales.java:31: …}. */
    String told(Throwable thrown) {
        String place = Arrays.stream(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith(name))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        String message = thrown.getMessage() == null ? "" : ": " + thrown.getMessage();
        return thrown.getClass().getSimpleName() + place + message;
    }

    /** Without its package. */
    String simpleName() {
        return name.replaceAll(".*[.$]", "");
    }
}
