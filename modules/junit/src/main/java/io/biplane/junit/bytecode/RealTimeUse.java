package io.biplane.junit.bytecode;

import io.biplane.jdbc.agent.Replacements;
import io.biplane.junit.bytecode.ClassCode.Reference;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;

import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds real time, real threads and real chance in a test: they make it another one each time. */
public final class RealTimeUse {
    /** Methods by owner; an empty list means all of them. */
    private static final Map<String, List<String>> REAL = Map.ofEntries(
            Map.entry(
                    "java/lang/Thread",
                    List.of(
                            "sleep",
                            "start",
                            "<init>",
                            "startVirtualThread",
                            "ofVirtual",
                            "ofPlatform")),
            Map.entry("java/util/stream/Gatherers", List.of("mapConcurrent")),
            Map.entry("java/lang/System", List.of("currentTimeMillis", "nanoTime")),
            Map.entry("java/lang/Math", List.of("random")),
            Map.entry("java/util/UUID", List.of("randomUUID")),
            Map.entry("java/util/concurrent/ThreadLocalRandom", List.of("current")),
            Map.entry("java/util/concurrent/TimeUnit", List.of("sleep")),
            Map.entry("java/util/concurrent/Executors", List.of()),
            Map.entry("java/util/concurrent/ForkJoinPool", List.of("<init>", "commonPool")),
            Map.entry("java/util/concurrent/ThreadPoolExecutor", List.of("<init>")),
            Map.entry("java/util/concurrent/ScheduledThreadPoolExecutor", List.of("<init>")),
            Map.entry(
                    "java/util/concurrent/CompletableFuture",
                    List.of("orTimeout", "completeOnTimeout", "delayedExecutor")),
            Map.entry("java/security/SecureRandom", List.of("getInstance", "getInstanceStrong")),
            Map.entry("scala/concurrent/ExecutionContext", List.of("global")),
            Map.entry("akka/dispatch/ExecutionContexts", List.of("global")),
            Map.entry("org/awaitility/Awaitility", List.of("await", "with", "given", "waitAtMost")),
            Map.entry(
                    "org/junit/jupiter/api/Assertions",
                    List.of("assertTimeout", "assertTimeoutPreemptively")),
            Map.entry("org/mockito/Mockito", List.of("timeout", "after")),
            Map.entry("org/mockito/BDDMockito", List.of("timeout", "after")),
            Map.entry("java/util/Timer", List.of("<init>")),
            Map.entry("java/util/concurrent/locks/LockSupport", List.of("parkNanos", "parkUntil")),
            Map.entry("java/lang/StrictMath", List.of("random")),
            Map.entry("java/util/Calendar", List.of("getInstance")),
            Map.entry("java/util/random/RandomGenerator", List.of("getDefault", "of")),
            Map.entry("java/time/InstantSource", List.of("system")),
            Map.entry(
                    "java/time/Clock",
                    List.of(
                            "system",
                            "systemUTC",
                            "systemDefaultZone",
                            "tickMillis",
                            "tickSeconds",
                            "tickMinutes")));

    /** What takes the real clock, real chance or the common pool, unless it is given another. */
    private static final Pattern REAL_BY_DEFAULT = Pattern.compile(
            "java/(util/(Random|SplittableRandom|Date|GregorianCalendar)|security/SecureRandom)"
                    + "\\.<init>\\(\\)V"
                    + "|java/util/Collections\\.shuffle\\(Ljava/util/List;\\)V"
                    + "|java/util/concurrent/(CompletableFuture|CompletionStage)"
                    + "\\.\\w+Async\\((?!.*/Executor;\\)).*"
                    + "|java/util/[\\w/]+\\.parallel(Stream|SetAll|Prefix)?\\(.*"
                    + "|java/[\\w/]+\\.wait\\(JI?\\)V"
                    + "|java/util/concurrent/(ForkJoinTask|Recursive\\w+)\\.(fork|invokeAll)\\(.*"
                    + "|java/util/concurrent/[\\w/]+\\.(await|poll|offer|try\\w+)\\(.*/TimeUnit;\\).*"
                    + "|java/time/[\\w/]+\\.now\\((Ljava/time/ZoneId;)?\\).*");

    private RealTimeUse() {}

    /**
     * Lets a test pass that uses none.
     *
     * @throws ExtensionConfigurationException with file and line of each use
     */
    public static void refuse(TestCode code) {
        refuse(code, RealTimeUse::isReal);
    }

    /** Like {@link #refuse}, but accepts what the agent replaces. */
    public static void refuseUncovered(TestCode code, Replacements agent) {
        refuse(
                code,
                (owner, call) -> isReal(owner, call)
                        && !agent.covers(
                                owner,
                                call.name(),
                                call.method().substring(call.name().length())));
    }

    private static void refuse(TestCode code, BiPredicate<String, Reference> isRefused) {
        List<String> uses = code.references().stream()
                .flatMap(call -> isReal(call, code.project(), isRefused)
                        ? Stream.of(call.told())
                        : AkkaUse.remedy(call, code.references())
                                .map(remedy -> call.told() + ": " + remedy)
                                .stream())
                .distinct()
                .toList();
        if (!uses.isEmpty()) {
            throw new ExtensionConfigurationException(code.name()
                    + " uses real time, threads or randomness, so its runs would not be repeatable:\n  "
                    + String.join("\n  ", uses)
                    + "\nUse an injected SimClock, or add @" + code.allowed().getSimpleName()
                    + "(\"why\") where no run"
                    + " depends on it.");
        }
    }

    /** A call names the class that it is made on, which may have inherited the method. */
    private static boolean isReal(
            Reference call, ProjectClasses project, BiPredicate<String, Reference> isRefused) {
        return !call.method().isEmpty()
                && project.implementing(call.owner(), call.method()).isEmpty()
                && project.ancestry(call.owner()).stream()
                        .anyMatch(owner -> isRefused.test(owner, call));
    }

    static boolean isReal(String owner, Reference call) {
        List<String> names = REAL.get(owner);
        return names != null && (names.isEmpty() || names.contains(call.name()))
                || owner.startsWith("java/")
                        && REAL_BY_DEFAULT.matcher(owner + "." + call.method()).matches();
    }
}
