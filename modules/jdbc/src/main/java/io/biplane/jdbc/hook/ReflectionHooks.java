package io.biplane.jdbc.hook;

import io.biplane.jdbc.hook.Hooks.Hook;

import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;

/**
 * Calls by reflection and by method handle, with which libraries for older versions of Java make
 * virtual threads. {@code invoke} and {@code newInstance} check their caller's access, so those
 * calls stay where they are and only their operands are replaced.
 */
public final class ReflectionHooks {
    private ReflectionHooks() {}

    /** The three operands of {@link Method#invoke}, changed to call the hook if there is one. */
    public static @Nullable Object[] operands(
            @Nullable Method method, @Nullable Object receiver, Object @Nullable [] arguments) {
        Hook hook = method == null ? null : hookOf(method);
        if (hook == null || !hook.isStatic() && !hook.owner().isInstance(receiver)) {
            return new @Nullable Object[] {method, receiver, arguments};
        }
        if (hook.isStatic()) {
            return new @Nullable Object[] {hook.replacement(), null, arguments};
        }
        @Nullable Object[] all = new Object[arguments == null ? 1 : arguments.length + 1];
        all[0] = receiver;
        if (arguments != null) {
            System.arraycopy(arguments, 0, all, 1, arguments.length);
        }
        return new @Nullable Object[] {hook.replacement(), null, all};
    }

    /** The receiver of {@link Constructor#newInstance}: the substitute's, if the class has one. */
    public static Constructor<?> constructor(Constructor<?> original) {
        Class<?> substitute = substituteOf(original.getDeclaringClass());
        if (substitute != null) {
            for (Constructor<?> same : substitute.getConstructors()) {
                if (Arrays.equals(same.getParameterTypes(), original.getParameterTypes())) {
                    return same;
                }
            }
        }
        return original;
    }

    @Replaces
    public static MethodHandle findStatic(
            MethodHandles.Lookup lookup, Class<?> owner, String name, MethodType type)
            throws NoSuchMethodException, IllegalAccessException {
        return hooked(lookup.findStatic(owner, name, type), hookOf(owner, true, name, type));
    }

    @Replaces
    public static MethodHandle findVirtual(
            MethodHandles.Lookup lookup, Class<?> owner, String name, MethodType type)
            throws NoSuchMethodException, IllegalAccessException {
        return hooked(lookup.findVirtual(owner, name, type), hookOf(owner, false, name, type));
    }

    @Replaces
    public static MethodHandle unreflect(MethodHandles.Lookup lookup, Method method)
            throws IllegalAccessException {
        return hooked(lookup.unreflect(method), hookOf(method));
    }

    @Replaces
    public static MethodHandle findConstructor(
            MethodHandles.Lookup lookup, Class<?> owner, MethodType type)
            throws NoSuchMethodException, IllegalAccessException {
        MethodHandle original = lookup.findConstructor(owner, type);
        Class<?> substitute = substituteOf(owner);
        return substitute == null
                ? original
                : MethodHandles.lookup().findConstructor(substitute, type).asType(original.type());
    }

    private static MethodHandle hooked(MethodHandle original, @Nullable Hook hook)
            throws IllegalAccessException {
        return hook == null
                ? original
                : MethodHandles.lookup().unreflect(hook.replacement()).asType(original.type());
    }

    private static @Nullable Hook hookOf(Method method) {
        return isOfJdk(method.getDeclaringClass())
                        && !Hooks.named(method.getName()).isEmpty()
                ? hookOf(
                        method.getDeclaringClass(),
                        Modifier.isStatic(method.getModifiers()),
                        method.getName(),
                        MethodType.methodType(method.getReturnType(), method.getParameterTypes()))
                : null;
    }

    private static @Nullable Hook hookOf(
            Class<?> owner, boolean isStatic, String name, MethodType type) {
        for (Hook hook : Hooks.named(name)) {
            if (isOfJdk(owner)
                    && hook.isStatic() == isStatic
                    && hook.descriptor().equals(type.descriptorString())
                    && hook.owner().isAssignableFrom(owner)) {
                return hook;
            }
        }
        return null;
    }

    private static @Nullable Class<?> substituteOf(Class<?> type) {
        for (Class<?> substitute : Hooks.SUBSTITUTES) {
            if (substitute.getSuperclass() == type) {
                return substitute;
            }
        }
        return null;
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }
}
