package io.biplane.checker.linear;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * The search for a linearization of one part, through its {@link StateSpace}.
 *
 * <p>Of unknown operations asking the same thing it does not matter which takes effect: they never
 * return. And a configuration that has used more of them than one met before, and is otherwise the
 * same, is not entered: whatever it can do, that one could.
 *
 * <p>Depth-first, trying first what the model takes for earlier, then what lets the returning
 * operation fit at once; what another can stand for is not tried ({@link Candidates}). Each
 * configuration is entered once. When all fail, the furthest event reached is the end of the
 * smallest failing prefix.
 *
 * <p>Operations of unknown outcome pile up, and so do their subsets. A search {@link #ofRecent}
 * forgets all but the last few, which keeps it linear in the events.
 *
 * @param <S> the model's states
 */
final class Search<S> {
    private static final int DEAD_ENDS_MAX = 4;
    private static final int FRAME_BYTES = 96;
    /** Effects told of a dead end: the last ones. */
    private static final int EFFECTS_MAX = 16;

    private final Part<S> part;
    private final boolean isRelaxed;
    /** How many of the last unknown operations may take effect; 0 for all. */
    private final int recent;

    private final StateSpace<S> space;
    private final Window window;
    /** The way to the current configuration; the search's stack. */
    private final List<Frame> path = new ArrayList<>();

    /** Ways to the furthest event: pairs of an operation, or -1, and the state after it. */
    private final List<int[]> deadEnds = new ArrayList<>();

    /** Furthest event entered. */
    private int furthest = -1;

    /** A configuration on the stack, and which of its successors comes next. */
    private static final class Frame {
        final int event;
        final int state;
        final int lastEffect;
        final long[] bits;
        final int[] candidates;
        int next;

        Frame(int event, int state, int lastEffect, long[] bits, int[] candidates) {
            this.event = event;
            this.state = state;
            this.lastEffect = lastEffect;
            this.bits = bits;
            this.candidates = candidates;
        }

        long bytes() {
            return FRAME_BYTES + 8L * bits.length + 4L * candidates.length;
        }
    }

    /**
     * A search of one part.
     *
     * @param isRelaxed whether unknown operations may take effect any number of times: then there
     *     is no linearization if this finds none, and nothing is known if it does
     */
    Search(Part<S> part, boolean isRelaxed) {
        this(part, isRelaxed, 0);
    }

    private Search(Part<S> part, boolean isRelaxed, int recent) {
        this.part = part;
        this.recent = recent;
        this.isRelaxed = isRelaxed;
        this.space =
                new StateSpace<>(part, isRelaxed ? 0 : recent > 0 ? recent : part.unknowns.length);
        this.window = space.window;
    }

    /**
     * A search in which an unknown operation takes effect before so many others are invoked, or
     * never. What it finds is a linearization; nothing is known if it finds none.
     */
    static <S> Search<S> ofRecent(Part<S> part, int recent) {
        return new Search<>(part, false, recent);
    }

    SearchResult<S> run(Limits limits) {
        boolean isDone = enter(space.initial(), -1, space.noBits());
        while (!isDone && !path.isEmpty()) {
            Optional<SearchResult<S>> gaveUp = space.gaveUp(limits, furthest);
            if (gaveUp.isPresent()) {
                return gaveUp.get();
            }
            Frame top = path.get(path.size() - 1);
            window.moveTo(top.event);
            if (top.next == top.candidates.length) {
                path.remove(path.size() - 1);
                space.hold(-top.bytes());
            } else {
                int operation = top.candidates[top.next++];
                long[] bits = top.bits.clone();
                int bit = bit(operation, bits);
                if (bit >= 0) {
                    StateSpace.set(bits, bit);
                }
                isDone = enter(space.next(operation, top.state), operation, bits);
            }
        }
        return isDone
                ? new SearchResult.Found<>(space.steps())
                : new SearchResult.Stuck<>(
                        space.steps(),
                        furthest,
                        deadEnds.stream().map(this::deadEnd).toList());
    }

    /** Goes on from the window's event until an operation returns that has to be chosen. */
    private boolean enter(int state, int lastEffect, long[] bits) {
        int invoked = window.unknownCount();
        int returning = space.advance(state, bits);
        for (int place = invoked; recent > 0 && place < window.unknownCount(); place++) {
            StateSpace.clear(bits, recentBit(part.unknowns[place]));
        }
        if (returning != StateSpace.END && space.visit(state, bits)) {
            push(returning, state, lastEffect, bits);
        }
        return returning == StateSpace.END;
    }

    private void push(int returning, int state, int lastEffect, long[] bits) {
        int event = window.at();
        if (event > furthest) {
            deadEnds.clear();
            furthest = event;
        }
        if (event == furthest && deadEnds.size() < DEAD_ENDS_MAX) {
            deadEnds.add(way(state, lastEffect));
        }
        Frame frame = new Frame(event, state, lastEffect, bits, candidates(returning, state, bits));
        path.add(frame);
        space.hold(frame.bytes());
    }

    /** How the current configuration was reached: the end of the stack, and what led out of it. */
    private int[] way(int state, int lastEffect) {
        int length = Math.min(path.size() + 1, EFFECTS_MAX);
        int[] way = new int[2 * length];
        way[2 * length - 2] = lastEffect;
        way[2 * length - 1] = state;
        for (int i = 1; i < length; i++) {
            Frame frame = path.get(path.size() - i);
            way[2 * (length - 1 - i)] = frame.lastEffect;
            way[2 * (length - 1 - i) + 1] = frame.state;
        }
        return way;
    }

    private SearchResult.DeadEnd<S> deadEnd(int[] way) {
        List<SearchResult.Effect<S>> effects = new ArrayList<>();
        for (int i = 0; i < way.length; i += 2) {
            if (way[i] >= 0) {
                effects.add(new SearchResult.Effect<>(way[i], space.state(way[i + 1])));
            }
        }
        return new SearchResult.DeadEnd<>(space.state(way[way.length - 1]), effects);
    }

    /** The operations to linearize next. */
    private int[] candidates(int returning, int state, long[] bits) {
        Candidates<S> candidates = space.pending(returning, state, bits);
        IntConsumer unknown = operation -> space.consider(operation, returning, state, candidates);
        if (recent > 0) {
            eachRecent(bits, unknown);
        } else {
            oneOfEachKind(bits, unknown);
        }
        return space.inOrder(candidates);
    }

    private void oneOfEachKind(long[] bits, IntConsumer unused) {
        space.spend(window.kindCount());
        for (int kind = 0; kind < window.kindCount(); kind++) {
            int used = used(kind, window.asked(kind), bits);
            if (used < window.asked(kind)) {
                unused.accept(part.members.get(kind)[used]);
            }
        }
    }

    /** The newest first; of those that ask the same only the oldest, which is forgotten first. */
    private void eachRecent(long[] bits, IntConsumer unused) {
        space.spend(recent);
        Map<Integer, Integer> oldest = new LinkedHashMap<>();
        int end = window.unknownCount();
        for (int i = end - 1; i >= Math.max(0, end - recent); i--) {
            int operation = part.unknowns[i];
            if (!StateSpace.isSet(bits, recentBit(operation))) {
                oldest.put(part.kinds[operation], operation);
            }
        }
        oldest.values().forEach(unused::accept);
    }

    /** An unknown operation takes over the bit of the one that is forgotten for it. */
    private int recentBit(int operation) {
        return 64 * space.slotWords + part.unknownPlaces[operation] % recent;
    }

    /**
     * The bit of an operation; of an unknown one the first of its question that is free, or -1 if
     * that is not kept.
     */
    private int bit(int operation, long[] bits) {
        int kind = part.kinds[operation];
        if (kind >= 0 && isRelaxed) {
            return -1;
        }
        if (kind >= 0 && recent > 0) {
            return recentBit(operation);
        }
        return kind < 0
                ? part.slots[operation]
                : 64 * space.slotWords
                        + part.firstBits[kind]
                        + used(kind, window.asked(kind), bits);
    }

    /** How many unknown operations of a question have taken effect, of so many. */
    private int used(int kind, int asked, long[] bits) {
        if (isRelaxed) {
            return 0;
        }
        int first = 64 * space.slotWords + part.firstBits[kind];
        int low = 0;
        int high = asked;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (StateSpace.isSet(bits, first + middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
