package io.biplane.jdbc.agent;

import io.biplane.jdbc.hook.ExecutorHooks;
import io.biplane.jdbc.hook.Hooks;
import io.biplane.jdbc.hook.Hooks.Hook;
import io.biplane.jdbc.hook.RandomHooks;
import io.biplane.jdbc.hook.ReflectionHooks;
import io.biplane.jdbc.hook.TimeHooks;
import io.biplane.jdbc.socket.Redirect;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Calendar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The closed list of JDK classes and methods that the agent replaces. */
public final class Replacements {
    /** Types and methods that need no rewriting, because what they return or run is replaced. */
    private static final Set<String> INDIRECTLY_COVERED = Set.of(
            "java/lang/Thread.<init>",
            "java/lang/Thread.ofPlatform",
            "java/lang/Thread.ofVirtual",
            "java/util/concurrent/CompletionService",
            "java/util/concurrent/Executors.callable",
            "java/util/concurrent/Executors.defaultThreadFactory",
            "java/util/concurrent/Executors.unconfigurableExecutorService",
            "java/util/concurrent/Executors.unconfigurableScheduledExecutorService",
            "java/util/concurrent/ThreadLocalRandom",
            "java/util/concurrent/locks/Condition",
            "java/util/concurrent/locks/Lock",
            "java/util/concurrent/locks/ReentrantReadWriteLock$ReadLock",
            "java/util/concurrent/locks/ReentrantReadWriteLock$WriteLock",
            "org/awaitility/Awaitility",
            "org/mockito/BDDMockito",
            "org/mockito/Mockito");

    /** The types that a {@code ConcurrentHashMap} has at a call site. Other maps need no hook. */
    private static final Set<String> MAPS = Set.of(
            "java/util/Map",
            "java/util/concurrent/ConcurrentMap",
            "java/util/concurrent/ConcurrentHashMap");

    private static final String RANDOM = "java/util/Random";
    private static final String THREAD_LOCAL_RANDOM = "java/util/concurrent/ThreadLocalRandom";

    /** The types that a {@code ThreadLocalRandom} can have at a call site. */
    private static final Set<String> GENERATORS =
            Set.of(THREAD_LOCAL_RANDOM, RANDOM, "java/util/random/RandomGenerator");

    private static final Set<String> RANDOM_STREAMS = Set.of("ints", "longs", "doubles");

    private static final Call MILLIS = Call.of(TimeHooks.class, "currentTimeMillis");
    private static final Call CLOCK = Call.of(TimeHooks.class, "systemDefaultZone");
    private static final Call ZONED_CLOCK = Call.of(TimeHooks.class, "system", ZoneId.class);
    private static final Call SET_TO_NOW = Call.of(TimeHooks.class, "setToNow", Calendar.class);
    private static final Call GENERATOR = Call.of(RandomHooks.class, "generator", Object.class);
    private static final Call IS_SIMULATED = Call.of(ExecutorHooks.class, "isSimulated");
    private static final Call COMMON_POOL = Call.of(ExecutorHooks.class, "commonPool");
    private static final Call OPERANDS =
            Call.of(ReflectionHooks.class, "operands", Method.class, Object.class, Object[].class);
    private static final Call CONSTRUCTOR =
            Call.of(ReflectionHooks.class, "constructor", Constructor.class);
    private static final Call DEFAULTS = Call.of(Redirect.class, "defaults", Properties.class);
    private static final Call REDIRECT = Call.of(Redirect.class, "apply", Properties.class);

    /** Of the methods that are replaced without a hook of the same name. */
    private static final Set<String> OTHER_NAMES =
            Set.of("<init>", "now", "invoke", "newInstance", "parseURL");

    private static final Map<String, String> SUBSTITUTE_NAMES = new HashMap<>();

    /** Code that takes the place of a call. */
    sealed interface Replacement {}

    /** Instructions that find the call's operands on the stack. */
    record Inline(Consumer<MethodVisitor> code) implements Replacement {}

    /** The body of a static method that has the call's operands as its parameters. */
    record Bridged(Consumer<Bridge> body) implements Replacement {}

    static {
        Hooks.SUBSTITUTES.forEach(type -> SUBSTITUTE_NAMES.put(
                Type.getInternalName(type.getSuperclass()), Type.getInternalName(type)));
    }

    private final Supertypes supertypes;

    /** @param loader of the classes whose calls are looked up */
    public Replacements(ClassLoader loader) {
        this.supertypes = new Supertypes(loader);
    }

    /**
     * Whether a call in rewritten code uses virtual time, application threads and the seed.
     *
     * @param owner the internal name of a class, such as {@code java/lang/Thread}
     */
    public boolean covers(String owner, String name, String descriptor) {
        return SUBSTITUTE_NAMES.containsKey(owner) && !name.equals("getInstance")
                || INDIRECTLY_COVERED.contains(owner)
                || INDIRECTLY_COVERED.contains(owner + "." + name)
                || replaces(owner, name, descriptor);
    }

    /** A quick test by a method's name; false means that no call of it is replaced. */
    static boolean mayReplace(String name) {
        return !Hooks.named(name).isEmpty()
                || OTHER_NAMES.contains(name)
                || isDraw(name)
                || name.endsWith("Async");
    }

    /** Whether calls of a method are replaced, at least in some classes. */
    boolean replaces(String owner, String name, String descriptor) {
        return of(new Call(Opcodes.INVOKEVIRTUAL, owner, name, descriptor, false)) != null
                || of(new Call(Opcodes.INVOKESTATIC, owner, name, descriptor, false)) != null;
    }

    private static boolean isDraw(String name) {
        return name.startsWith("next") || RANDOM_STREAMS.contains(name);
    }

    /** The class to construct or extend in the place of a class, which may be the same. */
    static String substitute(String name) {
        return SUBSTITUTE_NAMES.getOrDefault(name, name);
    }

    /** What replaces a call, or null if it stays. */
    @Nullable
    Replacement of(Call call) {
        if (call.isConstructor()) {
            return ofConstructor(call);
        }
        for (Hook hook : Hooks.named(call.name())) {
            if (hook.isStatic() == call.isStatic()
                    && hook.descriptor().equals(call.descriptor())
                    && (hook.owner() == Map.class
                            ? MAPS.contains(call.owner()) && call.opcode() != Opcodes.INVOKESPECIAL
                            : supertypes.isA(call.owner(), hook.owner()))) {
                return new Inline(code -> Call.of(hook.replacement()).emit(code));
            }
        }
        if (call.name().equals("invoke") && call.owner().equals("java/lang/reflect/Method")) {
            return new Inline(code -> invoke(call, code));
        }
        if (call.name().equals("newInstance")
                && call.owner().equals("java/lang/reflect/Constructor")) {
            return new Inline(code -> newInstance(call, code));
        }
        if (call.name().equals("parseURL") && call.owner().equals("org/postgresql/Driver")) {
            return sequence(DEFAULTS, call, REDIRECT);
        }
        if (call.name().equals("now") && call.owner().startsWith("java/time/")) {
            return ofNow(call);
        }
        if (!call.isStatic() && GENERATORS.contains(call.owner()) && isDraw(call.name())) {
            return new Bridged(bridge -> draw(call, bridge));
        }
        if (call.name().endsWith("Async")
                && !call.descriptor().contains(Type.getDescriptor(Executor.class))
                && call.owner().startsWith("java/")
                && supertypes.isA(call.owner(), CompletionStage.class)) {
            return new Bridged(bridge -> async(call, bridge));
        }
        return null;
    }

    private static @Nullable Replacement ofConstructor(Call call) {
        if (SUBSTITUTE_NAMES.containsKey(call.owner())) {
            return new Inline(call.on(substitute(call.owner()))::emit);
        }
        if (call.owner().equals("java/util/GregorianCalendar")
                && !call.descriptor().startsWith("(I")) {
            return new Inline(code -> calendar(call, code));
        }
        return call.owner().equals("java/util/Date") && call.descriptor().equals("()V")
                ? sequence(MILLIS, call.withLast(long.class))
                : null;
    }

    /** Copies the new calendar below the constructor's arguments, and sets its time afterwards. */
    private static void calendar(Call constructor, MethodVisitor code) {
        List<Integer> copy = switch (Type.getArgumentCount(constructor.descriptor())) {
            case 0 -> List.of(Opcodes.DUP);
            case 1 -> List.of(Opcodes.SWAP, Opcodes.DUP_X1, Opcodes.SWAP);
            default ->
                List.of(Opcodes.DUP2_X1, Opcodes.POP2, Opcodes.DUP_X2, Opcodes.DUP_X2, Opcodes.POP);
        };
        copy.forEach(code::visitInsn);
        constructor.emit(code);
        SET_TO_NOW.emit(code);
        code.visitInsn(Opcodes.POP);
    }

    /** Each {@code now()} and {@code now(ZoneId)} has an overload that takes a clock. */
    private static @Nullable Replacement ofNow(Call call) {
        Call clocked = call.taking(Type.getMethodDescriptor(
                Type.getReturnType(call.descriptor()), Type.getType(Clock.class)));
        if (call.descriptor().startsWith("()")) {
            return sequence(CLOCK, clocked);
        }
        return call.descriptor().startsWith("(Ljava/time/ZoneId;)")
                ? sequence(ZONED_CLOCK, clocked)
                : null;
    }

    private static Replacement sequence(Call... calls) {
        return new Inline(code -> List.of(calls).forEach(call -> call.emit(code)));
    }

    /** Passes the three operands through the hook, and unpacks the array that it returns. */
    private static void invoke(Call call, MethodVisitor code) {
        OPERANDS.emit(code);
        code.visitInsn(Opcodes.DUP);
        element(code, 0, Method.class);
        code.visitInsn(Opcodes.SWAP);
        code.visitInsn(Opcodes.DUP);
        element(code, 1, Object.class);
        code.visitInsn(Opcodes.SWAP);
        element(code, 2, Object[].class);
        call.emit(code);
    }

    private static void element(MethodVisitor code, int index, Class<?> type) {
        code.visitInsn(Opcodes.ICONST_0 + index);
        code.visitInsn(Opcodes.AALOAD);
        code.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(type));
    }

    private static void newInstance(Call call, MethodVisitor code) {
        code.visitInsn(Opcodes.SWAP);
        CONSTRUCTOR.emit(code);
        code.visitInsn(Opcodes.SWAP);
        call.emit(code);
    }

    private static void draw(Call call, Bridge bridge) {
        Call general = call.owner().equals(THREAD_LOCAL_RANDOM) ? call.on(RANDOM) : call;
        bridge.load(0, 1);
        GENERATOR.emit(bridge.code());
        bridge.code().visitTypeInsn(Opcodes.CHECKCAST, general.owner());
        bridge.loadFrom(1);
        general.emit(bridge.code());
    }

    private static void async(Call call, Bridge bridge) {
        Label simulated = new Label();
        IS_SIMULATED.emit(bridge.code());
        bridge.code().visitJumpInsn(Opcodes.IFNE, simulated);
        bridge.loadFrom(0);
        call.emit(bridge.code());
        bridge.code().visitInsn(Opcodes.ARETURN);
        bridge.code().visitLabel(simulated);
        bridge.code().visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        bridge.loadFrom(0);
        COMMON_POOL.emit(bridge.code());
        call.withLast(Executor.class).emit(bridge.code());
    }
}
