package io.biplane.spring;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cglib.proxy.Callback;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces each Testcontainers bean of PostgreSQL or CockroachDB by a copy that starts nothing. The
 * copy still builds its own URL, so its database, user and parameters stay.
 */
final class DatabaseContainers implements BeanPostProcessor {
    private static final Pattern DATABASE =
            Pattern.compile("org\\.testcontainers\\..*\\.(PostgreSQL|Cockroach)Container");

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (Stream.<Class<?>>iterate(bean.getClass(), Objects::nonNull, Class::getSuperclass)
                .noneMatch(type -> DATABASE.matcher(type.getName()).matches())) {
            return bean;
        }
        Enhancer enhancer = new Enhancer();
        enhancer.setSuperclass(bean.getClass());
        enhancer.setCallbackType(MethodInterceptor.class);
        Class<?> subclass = enhancer.createClass();
        Factory copy = (Factory) new SpringObjenesis().newInstance(subclass);
        ReflectionUtils.shallowCopyFieldState(bean, copy);
        copy.setCallbacks(new Callback[] {withoutDocker()});
        return copy;
    }

    private static MethodInterceptor withoutDocker() {
        boolean[] isRunning = {false};
        return (container, method, arguments, original) -> switch (method.getName()) {
            case "start" -> {
                if (!isRunning[0]) {
                    isRunning[0] = true;
                    runInitScripts(container);
                }
                yield null;
            }
            case "stop" -> null;
            case "isRunning" -> isRunning[0];
            case "getHost" -> SimulatedDatabase.HOST;
            case "getMappedPort" -> SimulatedDatabase.PORT;
            // Both would ask Docker for the image, and so would each line of the log.
            case "getDockerImageName", "toString" -> "biplane";
            default -> original.invokeSuper(container, arguments);
        };
    }

    private static void runInitScripts(Object container) {
        Method run = Objects.requireNonNull(
                ReflectionUtils.findMethod(container.getClass(), "runInitScriptIfRequired"));
        ReflectionUtils.makeAccessible(run);
        ReflectionUtils.invokeMethod(run, container);
    }
}
