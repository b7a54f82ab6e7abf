package io.biplane.base.random;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The draws of a run as data: told or recorded while it runs, or overridden so that an edited list
 * replays.
 *
 * <p>An override replaces the drawn value at the same stream and index; draws that are not on the
 * list keep what the seed gives. So a run can be shortened by editing the list (setting a value to
 * 0 takes a fault away) without any other draw shifting. Off by default: then draws are only
 * counted.
 */
public final class Decisions {
    /** Of two overrides of one draw the first by this order counts. */
    private static final Comparator<DrawOverride> MOST_SPECIFIC = Comparator.comparingInt(
                    (DrawOverride override) -> -override.streams().length())
            .thenComparing(DrawOverride::isOfAll)
            .thenComparing(override -> override.fromNanos().isEmpty())
            .thenComparing(DrawOverride::streams);

    private final Predicate<String> recordedStreams;
    private final List<Decision> recorded = new ArrayList<>();
    private final List<Listener> listeners = new ArrayList<>();
    private final SortedMap<String, Tap> taps = new TreeMap<>();
    /** Each key stands for the overrides that are as specific; those are in order of time. */
    private final SortedMap<DrawOverride, List<DrawOverride>> overrides =
            new TreeMap<>(MOST_SPECIFIC);

    private final Set<DrawOverride> taken = new LinkedHashSet<>();
    private final Map<DrawOverride, Decision> misfits = new LinkedHashMap<>();
    /** Draws of all streams that were opened here, recorded or not. */
    private long drawCount;
    /** Time since the run's zero; negative before. */
    private LongSupplier nowNanos = () -> -1;

    /** Hears of draws as they are made, by the code that draws. */
    @FunctionalInterface
    public interface Listener {
        /**
         * One draw among two values or more.
         *
         * @param decision with the value that is used
         * @param drawn what the seed gave
         * @param override that has given it its value, if one has
         */
        void decided(Decision decision, long drawn, Optional<DrawOverride> override);
    }

    private Decisions(Predicate<String> recordedStreams, List<DrawOverride> list) {
        this.recordedStreams = recordedStreams;
        list.stream()
                .sorted(Comparator.comparingLong(
                        override -> override.fromNanos().orElse(0)))
                .forEach(override -> overrides
                        .computeIfAbsent(override, alike -> new ArrayList<>())
                        .add(override));
    }

    /** Neither records nor overrides. */
    public static Decisions off() {
        return overriding(List.of());
    }

    /**
     * Records nothing. Of two overrides of a draw that with the longer name counts, then one that
     * numbers its draws, then one with a time. Of two alike the one that begins later ends the
     * other.
     */
    public static Decisions overriding(List<DrawOverride> overrides) {
        return new Decisions(name -> false, overrides);
    }

    /** Records the streams whose name passes. */
    public static Decisions recording(Predicate<String> streams) {
        return new Decisions(streams, List.of());
    }

    /** Replays a list, and records what is used, so that the result can be edited again. */
    public static Decisions replaying(Predicate<String> streams, List<Decision> prescription) {
        return new Decisions(
                streams,
                prescription.stream()
                        .filter(decision -> streams.test(decision.stream()))
                        .map(DrawOverride::of)
                        .toList());
    }

    /**
     * The run's zero has come: overrides with a time may begin.
     *
     * @param sinceZeroNanos the time of the code that draws
     */
    public void start(LongSupplier sinceZeroNanos) {
        nowNanos = sinceZeroNanos;
    }

    /** Tells of each draw from now on; that changes none. */
    public void onDecision(Listener listener) {
        listeners.add(listener);
    }

    /** Tells nobody any more. */
    public void removeListeners() {
        listeners.clear();
    }

    /** What was drawn so far, in order of drawing. */
    public List<Decision> recorded() {
        return List.copyOf(recorded);
    }

    /**
     * How many there were so far, of all streams. A draw among one value, as of a latency without
     * spread, decides nothing and does not count.
     */
    public long drawCount() {
        return drawCount;
    }

    /** The index of the next draw of each stream that is open, by name. */
    public SortedMap<String, Long> nextIndexes() {
        SortedMap<String, Long> next = new TreeMap<>();
        taps.forEach((name, tap) -> next.put(name, tap.nextIndex));
        return Collections.unmodifiableSortedMap(next);
    }

    /** Whether a draw has taken an override's value. */
    public boolean isTaken(DrawOverride override) {
        return taken.contains(override);
    }

    /** The first draw that could not have an override's value, and has kept the seed's. */
    public Optional<Decision> misfit(DrawOverride override) {
        return Optional.ofNullable(misfits.get(override));
    }

    /** Opens a stream under these decisions. */
    public SimRandom open(long seed, String name) {
        Tap tap = new Tap(name);
        taps.put(name, tap);
        return new SimRandom(seed, name, tap);
    }

    /** Sees the draws of one stream. */
    private final class Tap implements DrawTap {
        private final String stream;
        private final boolean isRecorded;
        /** Its overrides, the most specific first. */
        private final List<Layer> layers = new ArrayList<>();

        private long nextIndex;

        Tap(String stream) {
            this.stream = stream;
            this.isRecorded = recordedStreams.test(stream);
            overrides.forEach((alike, all) -> {
                if (DrawOverride.isNameOf(alike.streams(), stream)) {
                    layers.add(new Layer(all));
                }
            });
        }

        @Override
        public long onDraw(long bound, long drawn) {
            long index = nextIndex++;
            Optional<DrawOverride> override =
                    layers.isEmpty() ? Optional.empty() : fitting(index, bound, drawn);
            long used = override.isEmpty()
                    ? drawn
                    : override.get().value().below(bound).orElseThrow();
            if (isRecorded) {
                recorded.add(new Decision(stream, index, bound, used));
            }
            if (bound != 1) {
                drawCount++;
                for (int i = 0; i < listeners.size(); i++) {
                    listeners
                            .get(i)
                            .decided(new Decision(stream, index, bound, used), drawn, override);
                }
            }
            return used;
        }

        private Optional<DrawOverride> fitting(long index, long bound, long drawn) {
            Optional<DrawOverride> first = Optional.empty();
            for (Layer layer : layers) {
                // Each sees each draw, as its count may begin with it.
                Optional<DrawOverride> own = layer.of(index, nowNanos.getAsLong());
                first = first.isPresent() ? first : own;
            }
            if (first.isEmpty() || bound == 1) {
                return Optional.empty();
            }
            if (first.get().value().below(bound).isEmpty()) {
                misfits.putIfAbsent(first.get(), new Decision(stream, index, bound, drawn));
                return Optional.empty();
            }
            taken.add(first.get());
            return first;
        }
    }

    /** Overrides of one stream that are equally specific. */
    private static final class Layer {
        /** Those whose time has not come, in its order. */
        private final Deque<DrawOverride> waiting;
        /** The others, by the stream's own index of their first draw. */
        private final TreeMap<Long, DrawOverride> begun = new TreeMap<>();

        Layer(List<DrawOverride> overrides) {
            this.waiting = new ArrayDeque<>(overrides);
        }

        Optional<DrawOverride> of(long index, long atNanos) {
            while (!waiting.isEmpty() && waiting.peek().fromNanos().orElse(atNanos) <= atNanos) {
                begun.put(index + waiting.peek().first(), waiting.poll());
            }
            return Optional.ofNullable(begun.floorEntry(index))
                    .filter(at -> index - at.getKey()
                            <= at.getValue().last() - at.getValue().first())
                    .map(Map.Entry::getValue);
        }
    }
}
