package io.biplane.spring;

import io.biplane.jdbc.thread.Turns;
import io.biplane.junit.logs.QuietLogs;
import io.biplane.junit.suite.Suite;

import org.springframework.boot.Banner;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.util.Map;

/** Keeps off the console what would be printed again by each run of a search. */
final class QuietStart implements ApplicationListener<SpringApplicationEvent> {
    private static final String REQUESTS = "spring.test.mockmvc.print";
    private static final String CONDITIONS = "spring.test.print-condition-evaluation-report";

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (Turns.current() == null) {
            if (event instanceof ApplicationEnvironmentPreparedEvent
                    && Suite.current().isPresent()) {
                QuietLogs.restore();
            }
            return;
        }
        if (event instanceof ApplicationEnvironmentPreparedEvent) {
            event.getSpringApplication().setBannerMode(Banner.Mode.OFF);
            // Spring Boot's own listener has just reset the logging system.
            QuietLogs.restore();
        } else if (event instanceof ApplicationPreparedEvent prepared) {
            ConfigurableEnvironment environment =
                    prepared.getApplicationContext().getEnvironment();
            var sources = environment.getPropertySources();
            sources.addLast(new MapPropertySource(CONDITIONS, Map.of(CONDITIONS, false)));
            // @AutoConfigureMockMvc sets this even if the test has not chosen a value.
            if (environment.getProperty(REQUESTS, "default").equalsIgnoreCase("default")) {
                sources.addFirst(new MapPropertySource(REQUESTS, Map.of(REQUESTS, "none")));
            }
        }
    }
}
