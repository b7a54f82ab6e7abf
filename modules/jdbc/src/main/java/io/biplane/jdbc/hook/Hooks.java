package io.biplane.jdbc.hook;

import io.biplane.jdbc.substitute.SeededRandom;
import io.biplane.jdbc.substitute.SeededSecureRandom;
import io.biplane.jdbc.substitute.SimCompletionService;
import io.biplane.jdbc.substitute.SimFutureTask;
import io.biplane.jdbc.substitute.SimLock;
import io.biplane.jdbc.substitute.SimReadWriteLock;
import io.biplane.jdbc.substitute.SimScheduledPool;
import io.biplane.jdbc.substitute.SimSynchronousQueue;
import io.biplane.jdbc.substitute.SimThreadPool;
import io.biplane.jdbc.substitute.SimTimer;
import io.biplane.jdbc.substitute.SimTimerTask;

import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All hooks and substitutes, for the agent and for calls by reflection. */
public final class Hooks {
    /** Each replaces its superclass. */
    public static final List<Class<?>> SUBSTITUTES = List.of(
            SimLock.class,
            SimReadWriteLock.class,
            SimSynchronousQueue.class,
            SimThreadPool.class,
            SimScheduledPool.class,
            SimFutureTask.class,
            SimCompletionService.class,
            SimTimer.class,
            SimTimerTask.class,
            SeededRandom.class,
            SeededSecureRandom.class);

    private static final List<Class<?>> HOOK_CLASSES = List.of(
            ThreadHooks.class,
            WaitHooks.class,
            MapHooks.class,
            ExecutorHooks.class,
            TimeHooks.class,
            RandomHooks.class,
            ReflectionHooks.class);

    private static final Map<String, List<Hook>> BY_NAME = new HashMap<>();

    /**
     * A method with {@link Replaces}.
     *
     * @param owner declares the method that is replaced
     * @param descriptor of the method that is replaced, without its receiver
     */
    public record Hook(Class<?> owner, boolean isStatic, String descriptor, Method replacement) {}

    static {
        for (Class<?> hooks : HOOK_CLASSES) {
            for (Method method : hooks.getDeclaredMethods()) {
                Replaces replaces = method.getAnnotation(Replaces.class);
                if (replaces != null) {
                    BY_NAME.computeIfAbsent(method.getName(), _ -> new ArrayList<>())
                            .add(hook(method, replaces));
                }
            }
        }
    }

    private Hooks() {}

    /** Those that replace a method with this name. */
    public static List<Hook> named(String name) {
        return BY_NAME.getOrDefault(name, List.of());
    }

    private static Hook hook(Method method, Replaces replaces) {
        MethodType type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
        return replaces.staticOf() == void.class
                ? new Hook(
                        type.parameterType(0),
                        false,
                        type.dropParameterTypes(0, 1).descriptorString(),
                        method)
                : new Hook(replaces.staticOf(), true, type.descriptorString(), method);
    }
}
