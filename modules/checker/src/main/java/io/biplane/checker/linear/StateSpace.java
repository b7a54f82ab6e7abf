package io.biplane.checker.linear;

import io.biplane.checker.model.Transition;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The moves between the configurations of one part, whatever order a search tries them in, and what
 * they have cost. Mutable; one for each search.
 *
 * <p>A configuration is (event, state, pending operations already linearized): the event is that of
 * the {@link #window}, states are numbered as they are met, and operations are bits, by slot. Going
 * along the events, an operation has to be linearized only when it returns (Lowe 2017, just-in-time
 * linearization): then any sequence of pending operations that ends with it may go first. A pending
 * operation that only reads and fits the state is linearized at once: in any linearization that has
 * it later it can be moved here. (One that merely happens to change nothing in this state must not
 * be: later it may be needed for its effect.)
 *
 * @param <S> the model's states
 */
final class StateSpace<S> {
    /** Stands for an operation where no event is left. */
    static final int END = -1;

    /** Bytes of a state that make a step count twice. Our choice: two cache lines. */
    private static final int COST_BYTES = 128;
    /** Steps that a look at a remembered configuration counts for: it is far away in memory. */
    private static final int LOOK_COST = 8;

    final Window window;
    /** Words of the bits of operations that return; those of unknown ones come after them. */
    final int slotWords;

    private final Part<S> part;
    private final int unknownWords;
    private final ConfigurationSet visited;
    private final Map<S, Integer> stateIds = new LinkedHashMap<>();
    private final List<S> states = new ArrayList<>();
    /** By state: steps that trying something in it counts for; large states take longer. */
    private int[] costs = new int[16];
    /** Transitions tried, slots looked at and events passed so far. */
    private long steps;
    /** Bytes of the states met, and of what the search holds. */
    private long otherBytes;

    /** @param unknownBits how many a configuration has for operations of unknown outcome */
    StateSpace(Part<S> part, int unknownBits) {
        this.part = part;
        this.window = new Window(part);
        this.slotWords = (part.slotCount + 63) / 64;
        this.unknownWords = (unknownBits + 63) / 64;
        this.visited = new ConfigurationSet(slotWords, unknownWords);
    }

    int initial() {
        return stateId(part.initial);
    }

    long[] noBits() {
        return new long[slotWords + unknownWords];
    }

    S state(int id) {
        return states.get(id);
    }

    long steps() {
        return steps;
    }

    /** Counts steps that the search took itself. */
    void spend(long more) {
        steps += more;
    }

    /** Counts bytes that the search holds on to; negative when it lets them go. */
    void hold(long bytes) {
        otherBytes += bytes;
    }

    /** How a search that has got to an event ends, if it has reached its limits. */
    Optional<SearchResult<S>> gaveUp(Limits limits, int furthest) {
        if (steps >= limits.stepsMax()) {
            return Optional.of(new SearchResult.GaveUp<>(steps, furthest, 0));
        }
        return visited.bytesToAdd() + otherBytes > limits.memoryBytesMax() || visited.isFull()
                ? Optional.of(new SearchResult.GaveUp<>(steps, furthest, visited.count()))
                : Optional.empty();
    }

    /**
     * Moves the window, and the bits with it, to the next return of an operation that has to be
     * chosen.
     *
     * @return that operation, or {@link #END}
     */
    int advance(int state, long[] bits) {
        for (; window.at() < part.events.length; window.forward(), steps++) {
            int event = part.events[window.at()];
            if (event < 0 && !isSet(bits, part.slots[~event])) {
                linearizeWhatFits(state, bits);
                if (!isSet(bits, part.slots[~event])) {
                    return ~event;
                }
            }
            if (event < 0) {
                clear(bits, part.slots[~event]);
            }
        }
        return END;
    }

    /** Remembers a configuration; false if it can do no more than one that was met before. */
    boolean visit(int state, long[] bits) {
        long lookedBefore = visited.looked();
        boolean isNew = visited.add(window.at(), state, bits);
        steps += LOOK_COST * (visited.looked() - lookedBefore);
        return isNew;
    }

    /** Linearizes pending reads that must have happened and fit here. */
    private void linearizeWhatFits(int state, long[] bits) {
        steps += window.slotCount();
        for (int slot = 0; slot < window.slotCount(); slot++) {
            int operation = window.pending(slot);
            if (operation >= 0
                    && !isSet(bits, slot)
                    && part.transitions.get(operation).isReadOnlyFrom(states.get(state))
                    && next(operation, state) >= 0) {
                set(bits, slot);
            }
        }
    }

    /** Of the operations that will return, those that may be linearized next. */
    Candidates<S> pending(int returning, int state, long[] bits) {
        Candidates<S> candidates = new Candidates<>(part, returning);
        steps += window.slotCount();
        for (int slot = 0; slot < window.slotCount(); slot++) {
            int operation = window.pending(slot);
            if (operation >= 0 && !isSet(bits, slot)) {
                consider(operation, returning, state, candidates);
            }
        }
        return candidates;
    }

    /** Adds one if it fits. States are only kept once they are entered: most of these never are. */
    void consider(int operation, int returning, int state, Candidates<S> candidates) {
        Optional<S> after = tried(operation, state);
        if (after.isPresent()) {
            boolean isHelpful = operation != returning && helps(after.get(), returning, state);
            candidates.add(operation, after.get(), isHelpful);
        }
    }

    /** The state after an operation; empty if it does not fit, or is unknown and does nothing. */
    Optional<S> tried(int operation, int state) {
        S before = states.get(state);
        steps += costs[state];
        Optional<S> after = part.transitions.get(operation).apply(before);
        boolean isIdle = after.isPresent()
                && part.kinds[operation] >= 0
                && (after.get() == before || after.get().equals(before));
        return isIdle ? Optional.empty() : after;
    }

    /** Whether the returning operation, which does not fit a state, fits another. */
    private boolean helps(S after, int returning, int state) {
        steps += 2L * costs[state];
        Transition<S> needed = part.transitions.get(returning);
        return needed.apply(after).isPresent()
                && needed.apply(states.get(state)).isEmpty();
    }

    /** How far an operation is from fitting a state, which counts as much as one that is kept. */
    double distance(int operation, S from, int kept) {
        steps += costs[kept];
        return part.transitions.get(operation).distance(from);
    }

    int[] inOrder(Candidates<S> candidates) {
        steps += candidates.comparisons();
        return candidates.inOrder();
    }

    /** The state after an operation, or -1 if it does not fit. */
    int next(int operation, int state) {
        steps += costs[state];
        S before = states.get(state);
        Optional<S> after = part.transitions.get(operation).apply(before);
        return after.isEmpty() ? -1 : after.get() == before ? state : stateId(after.get());
    }

    int stateId(S state) {
        Integer known = stateIds.get(state);
        if (known != null) {
            return known;
        }
        int id = states.size();
        long bytes = part.stateBytes.applyAsLong(state);
        stateIds.put(state, id);
        states.add(state);
        otherBytes += bytes;
        if (id == costs.length) {
            costs = Arrays.copyOf(costs, 2 * id);
        }
        costs[id] = (int)
                Math.min(Integer.MAX_VALUE, part.transitionCost * (1 + (bytes - 1) / COST_BYTES));
        return id;
    }

    static boolean isSet(long[] bits, int slot) {
        return (bits[slot >> 6] & 1L << slot) != 0;
    }

    static void set(long[] bits, int slot) {
        bits[slot >> 6] |= 1L << slot;
    }

    static void clear(long[] bits, int slot) {
        bits[slot >> 6] &= ~(1L << slot);
    }
}
