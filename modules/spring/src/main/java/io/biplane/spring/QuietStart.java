package io.biplane.spring;

import io.biplane.jdbc.thread.Turns;

import org.springframework.boot.Banner;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;

/** Keeps each seed from printing Spring Boot's banner. */
final class QuietStart implements ApplicationListener<ApplicationStartingEvent> {
    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        if (Turns.current() != null) {
            event.getSpringApplication().setBannerMode(Banner.Mode.OFF);
        }
    }
}
