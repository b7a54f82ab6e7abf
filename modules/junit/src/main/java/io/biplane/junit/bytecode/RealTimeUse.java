package io.biplane.junit.bytecode;

import io.biplane.junit.bytecode.ClassCode.Reference;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.objectweb.asm.Type;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds real time, real threads and real chance in a test: they make it another one each time. What
 * is read is the byte code of the test, of the constructors and methods around it, of its clients
 * and checkers, and of what they call in classes of its own project; libraries are not searched.
 */
public final class RealTimeUse {
    /** Methods by owner; an empty list means all of them. */
    private static final Map<String, List<String>> REAL = Map.ofEntries(
            Map.entry(
                    "java/lang/Thread", List.of("sleep", "start", "<init>", "startVirtualThread")),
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
                    + "|java/util/concurrent/CompletableFuture\\.\\w+Async\\((?!.*/Executor;\\)).*"
                    + "|java/time/[\\w/]+\\.now\\((Ljava/time/ZoneId;)?\\).*");

    private final ReachedCode code;

    private RealTimeUse(ReachedCode code) {
        this.code = code;
    }

    /**
     * Lets a test pass that uses none.
     *
     * @param test the class that runs, which may have inherited the method
     * @param others classes of which every method may be called
     * @param allowed annotation of what may use it
     * @throws ExtensionConfigurationException with file and line of each use
     */
    public static void refuse(
            Method method,
            Class<?> test,
            List<Class<?>> others,
            Class<? extends Annotation> allowed) {
        RealTimeUse search = new RealTimeUse(
                new ReachedCode(new ProjectClasses(test, Type.getDescriptor(allowed))));
        search.add(method);
        search.addAround(test);
        others.forEach(search::addWhole);
        List<Reference> references = search.code.references();
        List<String> uses = references.stream()
                .flatMap(call -> isReal(call)
                        ? Stream.of(told(call))
                        : AkkaUse.remedy(call, references)
                                .map(remedy -> told(call) + ": " + remedy)
                                .stream())
                .distinct()
                .toList();
        if (!uses.isEmpty()) {
            throw new ExtensionConfigurationException(test.getSimpleName() + "." + method.getName()
                    + " uses real time, threads or chance, so it would not"
                    + " be the same each time:\n  " + String.join("\n  ", uses)
                    + "\nUse an injected SimClock, or say @" + allowed.getSimpleName()
                    + "(\"why\") where no run"
                    + " depends on it.");
        }
    }

    /** What is called for each seed beside the test: an instance is made, and prepared. */
    private void addAround(Class<?> test) {
        addMaking(test);
        for (Class<?> type : familyOf(test)) {
            Arrays.stream(type.getDeclaredMethods())
                    .filter(method -> AnnotationSupport.isAnnotated(method, BeforeEach.class)
                            || AnnotationSupport.isAnnotated(method, AfterEach.class))
                    .forEach(this::add);
        }
        if (test.getEnclosingClass() != null && !Modifier.isStatic(test.getModifiers())) {
            addAround(test.getEnclosingClass());
        }
    }

    private void add(Method method) {
        code.call(
                Type.getInternalName(method.getDeclaringClass()),
                method.getName() + Type.getMethodDescriptor(method));
    }

    private void addMaking(Class<?> type) {
        String name = Type.getInternalName(type);
        code.make(name);
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            code.call(name, "<init>" + Type.getConstructorDescriptor(constructor));
        }
    }

    private void addWhole(Class<?> type) {
        addMaking(type);
        familyOf(type).forEach(one -> Arrays.stream(one.getDeclaredMethods()).forEach(this::add));
    }

    /** A class and those it inherits from, interfaces too, but for {@code Object}. */
    private static List<Class<?>> familyOf(Class<?> type) {
        List<Class<?>> family = new ArrayList<>();
        for (Class<?> one = type; one != null && one != Object.class; one = one.getSuperclass()) {
            family.add(one);
            Arrays.stream(one.getInterfaces()).map(RealTimeUse::familyOf).forEach(family::addAll);
        }
        return family;
    }

    private static boolean isReal(Reference reference) {
        List<String> names = REAL.get(reference.owner());
        boolean isListed = names != null
                && !reference.method().isEmpty()
                && (names.isEmpty() || names.contains(nameOf(reference)));
        return isListed
                || reference.owner().startsWith("java/")
                        && REAL_BY_DEFAULT
                                .matcher(reference.owner() + "." + reference.method())
                                .matches();
    }

    private static String nameOf(Reference call) {
        return call.method().substring(0, call.method().indexOf('('));
    }

    /** {@code ShopTest.java:17 Thread.sleep}. */
    private static String told(Reference call) {
        return call.place() + " " + call.owner().substring(call.owner().lastIndexOf('/') + 1)
                + (nameOf(call).equals("<init>") ? "" : "." + nameOf(call));
    }
}
