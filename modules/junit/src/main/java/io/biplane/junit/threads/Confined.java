package io.biplane.junit.threads;

import io.biplane.jdbc.thread.Turns;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * Stands before an object that a test is given, and knows the run that has given it: a call from a
 * thread that leads no run fails that run, whoever has started the thread and whatever it does with
 * the exception.
 */
public final class Confined implements InvocationHandler {
    private final Object target;
    private final SeedThread run;

    private Confined(Object target, SeedThread run) {
        this.target = target;
        this.run = run;
    }

    /**
     * The object for the run of this thread; as it is where there is none.
     *
     * @param type an interface; what its methods return of its own package is confined too
     */
    public static Object of(Class<?> type, Object target) {
        return SeedThread.current().map(run -> of(type, target, run)).orElse(target);
    }

    private static Object of(Class<?> type, Object target, SeedThread run) {
        return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new Confined(target, run));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("equals")) {
            return arguments[0] != null
                    && Proxy.isProxyClass(arguments[0].getClass())
                    && Proxy.getInvocationHandler(arguments[0]) instanceof Confined other
                    && target.equals(other.target);
        }
        Class<?> owner = method.getDeclaringClass();
        if (owner != Object.class && SeedThread.current().isEmpty() && Turns.current() == null) {
            throw run.calledFromHere();
        }
        try {
            Object result = method.invoke(target, arguments);
            Class<?> type = method.getReturnType();
            return type.isInterface() && type.getPackageName().equals(owner.getPackageName())
                    ? of(type, result, SeedThread.current().orElse(run))
                    : result;
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}
