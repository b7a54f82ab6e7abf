package io.biplane.base.buggify;

import io.biplane.base.random.SimRandom;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Which {@link BuggifyPoint}s are active in one run, and how often each has fired.
 *
 * <p>Chance has two levels, as in FoundationDB: whoever describes a run draws which points are
 * active in it, {@link #ACTIVE_SHARE} of all; an active one fires by its own chance each time the
 * code passes it. So each run takes some rare ways often, instead of all of them hardly ever.
 */
public final class Buggify {
    /**
     * Share of all points that are active in a run. Source: FoundationDB,
     * {@code P_BUGGIFIED_SECTION_ACTIVATED}.
     */
    public static final double ACTIVE_SHARE = 0.25;

    private static final ThreadLocal<Buggify> CURRENT = new ThreadLocal<>();

    /** Streams of the active points. */
    private final EnumMap<BuggifyPoint, SimRandom> active = new EnumMap<>(BuggifyPoint.class);

    private final EnumMap<BuggifyPoint, Long> fired = new EnumMap<>(BuggifyPoint.class);

    private final Consumer<BuggifyPoint> listener;

    private boolean isCalm;

    /**
     * A run's points.
     *
     * @param points those that are active
     * @param streams the run's streams by name; {@code buggify.}, then the point's word, is asked
     *     for
     * @param listener told of each firing, by the code that passes the point
     */
    public Buggify(
            Set<BuggifyPoint> points,
            Function<String, SimRandom> streams,
            Consumer<BuggifyPoint> listener) {
        this.listener = listener;
        points.forEach(point -> {
            active.put(point, streams.apply("buggify." + point.word()));
            fired.put(point, 0L);
        });
    }

    /**
     * Whether the code that passes this point is to take its rare way. Always no outside a
     * simulation.
     */
    public static boolean at(BuggifyPoint point) {
        Buggify current = CURRENT.get();
        return current != null && current.fires(point);
    }

    private boolean fires(BuggifyPoint point) {
        SimRandom random = active.get(point);
        if (random == null || isCalm && point.isDisruptive() || !random.chance(point.chance())) {
            return false;
        }
        fired.merge(point, 1L, Long::sum);
        listener.accept(point);
        return true;
    }

    /** Runs {@code body} with these points as the current thread's; the earlier come back after. */
    public void within(Runnable body) {
        Buggify before = CURRENT.get();
        CURRENT.set(this);
        try {
            body.run();
        } finally {
            if (before == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(before);
            }
        }
    }

    /**
     * While it is calm, no {@linkplain BuggifyPoint#isDisruptive disruptive} point fires: a cluster
     * whose faults are healed is held to bounds on its service. Source: FoundationDB,
     * {@code speedUpSimulation}.
     */
    public void calm(boolean isCalmNow) {
        isCalm = isCalmNow;
    }

    /** Whether no point is active. */
    public boolean isOff() {
        return active.isEmpty();
    }

    /** How often each active point has fired, 0 included. */
    public Map<BuggifyPoint, Long> fired() {
        return Collections.unmodifiableMap(new EnumMap<>(fired));
    }
}
