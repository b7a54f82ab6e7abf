package io.biplane.junit.actors;

import io.biplane.junit.sim.Claims;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.sim.Simulation.ControlEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The events that a test sets by {@link Simulation#at} and {@link Simulation#after} in one run.
 * Those of one place count as one: of an event that sets itself again, one is always left. It only
 * looks on, on the thread of the run.
 */
public final class SetEvents {
    /** Packages of what calls a test's code, and is called by it. */
    private static final List<String> OTHERS = List.of("io.biplane.", "akka.", "org.junit.");

    private final String testPackage;

    /** By place; a list grows no more when its first event is over. */
    private final Map<String, List<ControlEvent>> events = new TreeMap<>();

    private SetEvents(String testPackage) {
        this.testPackage = testPackage;
    }

    /** Those that the code of a test sets from now on. */
    public static SetEvents of(Simulation simulation, Class<?> test) {
        SetEvents set = new SetEvents(test.getPackageName());
        simulation.onControlEvent(set::note);
        return set;
    }

    /** At the test's end: claims of each place that an event of it has come, or was cancelled. */
    public void claim(Claims claims) {
        events.forEach((place, set) -> claims.add(
                "the event that is set at " + place
                        + " came before the test's end (let more time pass, or cancel it)",
                set.stream().anyMatch(event -> !event.isQueued())));
    }

    private void note(ControlEvent event) {
        String place = place();
        if (place.isEmpty()) {
            return;
        }
        List<ControlEvent> set = events.computeIfAbsent(place, first -> new ArrayList<>());
        if (set.isEmpty() || set.get(0).isQueued()) {
            set.add(event);
        }
    }

    /**
     * All calls of the test's own code, as a helper sets another event for each of its callers;
     * empty where Biplane sets one for itself.
     */
    private String place() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(
                                frame -> frame.getDeclaringClass().getClassLoader() != null)
                        .dropWhile(frame -> isBetween(frame.getDeclaringClass()))
                        .takeWhile(frame -> isOwn(frame.getDeclaringClass()))
                        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                        .collect(Collectors.joining(", called at ")));
    }

    private static boolean isBetween(Class<?> type) {
        return type == SetEvents.class || type == Simulation.class;
    }

    private boolean isOwn(Class<?> type) {
        return type.getPackageName().equals(testPackage)
                || OTHERS.stream().noneMatch(type.getName()::startsWith);
    }
}
