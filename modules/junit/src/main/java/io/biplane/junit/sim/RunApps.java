package io.biplane.junit.sim;

import io.biplane.junit.threads.Confined;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** The instances of the thread's run. */
@NullMarked
final class RunApps implements Apps {
    @Override
    public <T> App<T> start(String name, Factory<T> factory) {
        return Instances.here().start(name, Optional.empty(), factory);
    }

    @Override
    public <T> App<T> start(String name, String region, Factory<T> factory) {
        return Instances.here().start(name, Optional.of(region), factory);
    }

    @Override
    public App<?> get(String name) {
        return Instances.here().named(name);
    }

    @Override
    public List<App<?>> all() {
        return Instances.here().all().stream()
                .<App<?>>map(instance -> (App<?>) Confined.of(App.class, instance))
                .toList();
    }
}
