package io.biplane.spring;

import io.biplane.junit.suite.DatabaseServer;
import io.biplane.junit.suite.Suite;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cglib.proxy.Callback;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces each Testcontainers bean of PostgreSQL or CockroachDB by a copy that starts nothing. The
 * copy still builds its own URL, so its database, user and parameters stay.
 *
 * @param suite gives each a virtual cluster of its own; empty in a seed, which has one for all
 */
record DatabaseContainers(Optional<Suite> suite) implements BeanPostProcessor {
    private static final Pattern DATABASE =
            Pattern.compile("org\\.testcontainers\\..*\\.(PostgreSQL|Cockroach)Container");

    /** These do the same by themselves, and may have been started. */
    private static final Pattern STAND_IN = Pattern.compile("io\\.biplane\\..*BiplaneContainer");

    private static boolean isA(Object bean, Pattern name) {
        return Stream.<Class<?>>iterate(bean.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> name.matcher(type.getName()).matches());
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!isA(bean, DATABASE) || suite.isPresent() && isA(bean, STAND_IN)) {
            return bean;
        }
        Enhancer enhancer = new Enhancer();
        enhancer.setSuperclass(bean.getClass());
        enhancer.setCallbackType(MethodInterceptor.class);
        Class<?> subclass = enhancer.createClass();
        Factory copy = (Factory) new SpringObjenesis().newInstance(subclass);
        ReflectionUtils.shallowCopyFieldState(bean, copy);
        copy.setCallbacks(new Callback[] {withoutDocker(suite.map(Suite::newServer))});
        return copy;
    }

    private static MethodInterceptor withoutDocker(Optional<DatabaseServer> server) {
        boolean[] isRunning = {false};
        return (container, method, arguments, original) -> switch (method.getName()) {
            case "start" -> {
                boolean isNew = server.map(DatabaseServer::start).orElse(!isRunning[0]);
                isRunning[0] = true;
                if (isNew) {
                    runInitScripts(container);
                }
                yield null;
            }
            case "stop" -> {
                server.ifPresent(DatabaseServer::stop);
                yield null;
            }
            case "isRunning" -> server.map(DatabaseServer::isRunning).orElse(isRunning[0]);
            case "getHost" -> server.isPresent() ? DatabaseServer.HOST : SimulatedDatabase.HOST;
            case "getMappedPort" -> server.map(DatabaseServer::port).orElse(SimulatedDatabase.PORT);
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
