package io.biplane.gateway.watch;

import io.biplane.kernel.trace.TraceEvent;
import io.biplane.runner.LiveRun;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The steps that have fired in a session, from its timeline and from its prompt. */
public final class FaultLog {
    /** Beyond this, the oldest steps that are over are dropped. */
    private static final int KEPT = 500;

    private final LinkedHashMap<String, FaultWindow> byStep = new LinkedHashMap<>();
    private final List<Consumer<FaultWindow>> listeners = new ArrayList<>();

    /** By step: the nodes that it has ended, and that have not been started since. */
    private final Map<String, Set<String>> down = new LinkedHashMap<>();

    FaultLog(LiveRun run) {
        run.simulation().trace().onStateChange(event -> {
            if (event instanceof TraceEvent.Fault fault && fault.kind().equals("host.boot")) {
                onBoot(event.host(), run.sinceZeroNanos());
            }
        });
    }

    /** Whether a step lasts and is not over. */
    public static boolean isActive(FaultWindow window) {
        return window.lasting() && window.untilNanos().isEmpty();
    }

    /**
     * Records that a step has fired, or is over. To the timeline, a kill without {@code for} is a
     * moment; here it lasts until its nodes start again.
     */
    public void add(FaultWindow window) {
        boolean endsNodes = !window.lasting()
                && window.action().heals()
                && window.action().subject() == FaultWindow.Subject.NODE
                && !window.machines().isEmpty();
        if (!endsNodes) {
            put(window);
        } else if (!byStep.containsKey(window.step())) {
            down.put(window.step(), new TreeSet<>(window.machines()));
            put(lasting(window, OptionalLong.empty()));
        }
    }

    private void onBoot(String node, long atNanos) {
        down.forEach((step, nodes) -> {
            FaultWindow window = byStep.get(step);
            if (nodes.remove(node) && nodes.isEmpty() && window != null) {
                put(lasting(window, OptionalLong.of(atNanos)));
            }
        });
        down.values().removeIf(Set::isEmpty);
    }

    private static FaultWindow lasting(FaultWindow window, OptionalLong untilNanos) {
        return new FaultWindow(
                window.step(),
                window.action(),
                window.label(),
                window.sides(),
                true,
                window.fromNanos(),
                untilNanos,
                OptionalLong.empty());
    }

    private void put(FaultWindow window) {
        boolean isKnown = byStep.put(window.step(), window) != null;
        if (byStep.size() > KEPT) {
            byStep.values().stream()
                    .filter(old -> !isActive(old))
                    .findFirst()
                    .ifPresent(old -> byStep.remove(old.step()));
        }
        if (!isKnown || window.lasting()) {
            listeners.forEach(listener -> listener.accept(window));
        }
    }

    /** Calls the listener when a step fires, and when a lasting one is over. */
    public void onChange(Consumer<FaultWindow> listener) {
        listeners.add(listener);
    }

    /** In the order in which they fired. */
    public List<FaultWindow> windows() {
        return List.copyOf(byStep.values());
    }
}
