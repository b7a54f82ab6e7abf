package io.biplane.spring;

import io.biplane.jdbc.thread.Turns;
import io.biplane.junit.logs.QuietLogs;

import org.springframework.boot.Banner;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.MapPropertySource;

import java.util.Map;

/**
 * Keeps Spring Boot's banner, its report of conditions and the nodes' logs off the console. It runs
 * after Spring Boot has reset the logging system, which it does for each context.
 */
final class QuietStart implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {
    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        if (Turns.current() != null) {
            event.getSpringApplication().setBannerMode(Banner.Mode.OFF);
            // A default, like all that is added last. Each failing run would print hundreds of
            // lines.
            event.getEnvironment()
                    .getPropertySources()
                    .addLast(new MapPropertySource(
                            "biplane-defaults",
                            Map.of("spring.test.print-condition-evaluation-report", false)));
            QuietLogs.restore();
        }
    }
}
