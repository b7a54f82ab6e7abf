package io.biplane.checker.linear;

import java.util.BitSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * A search for a linearization in which few operations of unknown outcome take effect, and soon.
 * What it finds is one; nothing is known if it finds none.
 *
 * <p>A depth-first search tries all subsets of the unknown operations at a dead end before it takes
 * back the wrong order that led there. Here each has a price, in events, and that configuration
 * goes on which has got furthest for what it has paid (J. Pearl, Heuristics, 1984: best-first
 * search). So other orders of the last events come before an unknown operation, a recent one before
 * an old one, and one that brings a pending operation nearer to fitting before any.
 *
 * <p>Configurations that differ only in unknown operations which are not recent count as one. That
 * keeps their number from growing with the history, and is why it may miss a linearization.
 *
 * @param <S> the model's states
 */
final class BestFirstSearch<S> {
    /** Unknown operations that are recent: one word of bits. */
    private static final int RECENT = 64;

    // Prices, in events. Our choice, by trial with counters, banks and registers of ten clients.
    private static final int PRICE = 6;
    /** More for the first at an event: where one is missing, others often are. */
    private static final int FIRST_PRICE = 10;
    /** More for one that brings nothing nearer to fitting. */
    private static final int BLIND_PRICE = 44;
    /** So many later ones make one that brings something nearer cost one more. */
    private static final int AGE_PER_PRICE = 4;
    /** What is expected for each that seems to be missing still, and for all at most. */
    private static final int MISSING_PRICE = 10;

    private static final int MISSING_PRICE_MAX = 200;
    /** What is expected where all pending operations fit, so that none seems to be needed. */
    private static final int AIMLESS_PRICE = 80;

    private static final int NODE_BYTES = 128;
    /** Steps that taking a node from the queue and putting it back count for. */
    private static final int QUEUE_COST = 32;

    private final Part<S> part;
    private final StateSpace<S> space;
    private final Window window;
    /** Of equally good ones the newest first, as in a depth-first search. */
    private final PriorityQueue<Node> open = new PriorityQueue<>(
            Comparator.comparingLong((Node node) -> node.price() + node.expected - node.event)
                    .thenComparingLong(node -> -node.number));

    private long entered;
    /** The first that was entered at the furthest event; before any, one before all events. */
    private Node furthest = new Node(-1, -1, -1, new long[0], Used.NONE, new int[0]);

    /** What is tried in a configuration, the cheapest first. */
    private enum Stage {
        /** Operations that return. */
        PENDING,
        /** Recent unknown ones that bring a pending one nearer to fitting. */
        NEARER,
        /** All recent unknown ones. */
        BLIND,
        /** Old unknown ones that bring a pending one nearer to fitting. */
        OLD
    }

    /**
     * The unknown operations that have taken effect on a way.
     *
     * @param places by where they stand among all unknown ones; not changed
     * @param event at which the last one did
     */
    private record Used(BitSet places, long price, int event) {
        static final Used NONE = new Used(new BitSet(), 0, -1);
    }

    /** A configuration, and which of its successors comes next. */
    private static final class Node {
        final long number;
        final int event;
        final int state;
        final long[] bits;
        final Used used;
        final int[] pending;
        Stage stage = Stage.PENDING;
        /** Among the pending operations; or among the unknown ones, counted from the last. */
        int next;
        /** What the unknown operations that seem to be missing will cost; it is never paid. */
        int expected;

        Node(long number, int event, int state, long[] bits, Used used, int[] pending) {
            this.number = number;
            this.event = event;
            this.state = state;
            this.bits = bits;
            this.used = used;
            this.pending = pending;
        }

        /** Of the way to the next successor. */
        long price() {
            int unknown = PRICE + (event == used.event ? 0 : FIRST_PRICE);
            return used.price
                    + switch (stage) {
                        case PENDING -> 0;
                        case NEARER -> unknown + next / AGE_PER_PRICE;
                        case BLIND -> unknown + BLIND_PRICE + next;
                        case OLD -> unknown + BLIND_PRICE + RECENT;
                    };
        }
    }

    BestFirstSearch(Part<S> part) {
        this.part = part;
        this.space = new StateSpace<>(part, RECENT);
        this.window = space.window;
    }

    /** Found, or given up: also when nothing is left to try. */
    SearchResult<S> run(Limits limits) {
        boolean isDone = enter(space.initial(), space.noBits(), Used.NONE);
        while (!isDone
                && !open.isEmpty()
                && space.gaveUp(limits, furthest.event).isEmpty()) {
            Node node = open.remove();
            space.spend(QUEUE_COST + Math.abs(node.event - window.at()));
            window.moveTo(node.event);
            isDone = expand(node);
        }
        return isDone
                ? new SearchResult.Found<>(space.steps())
                : new SearchResult.GaveUp<>(space.steps(), furthest.event, 0);
    }

    /** Enters the next successor, or goes to the next stage; true if all events are passed. */
    private boolean expand(Node node) {
        int count = window.unknownCount();
        int recent = Math.min(count, RECENT);
        return switch (node.stage) {
            case PENDING ->
                node.next < node.pending.length ? takePending(node) : beginUnknown(node, recent);
            case NEARER ->
                node.next < recent ? takeNearer(node, recent) : begin(node, Stage.BLIND, 0);
            case BLIND -> node.next < recent ? takeAny(node) : begin(node, Stage.OLD, recent);
            case OLD -> node.next < count && takeNearer(node, count);
        };
    }

    /** As many seem to be missing as it would take of the one that helps most. */
    private boolean beginUnknown(Node node, int recent) {
        int goal = goal(node);
        double distance = goal < 0 ? 0 : distance(goal, node);
        double most = 0;
        for (node.next = 0; goal >= 0 && node.next < recent; node.next++) {
            Optional<S> after = afterNext(node);
            if (after.isPresent()) {
                most = Math.max(most, distance - space.distance(goal, after.get(), node.state));
            }
        }
        if (most > 0) {
            node.expected = (int) Math.min(MISSING_PRICE_MAX, MISSING_PRICE * distance / most);
            return begin(node, Stage.NEARER, 0);
        }
        node.expected = goal < 0 ? AIMLESS_PRICE : 0;
        return begin(node, Stage.BLIND, 0);
    }

    private double distance(int goal, Node node) {
        return space.distance(goal, space.state(node.state), node.state);
    }

    private boolean begin(Node node, Stage stage, int first) {
        node.stage = stage;
        node.next = first;
        open.add(node);
        return false;
    }

    private boolean takePending(Node node) {
        int operation = node.pending[node.next++];
        open.add(node);
        long[] bits = node.bits.clone();
        StateSpace.set(bits, part.slots[operation]);
        return enter(space.next(operation, node.state), bits, node.used);
    }

    /** The next of so many unknown operations that brings the goal nearer. */
    private boolean takeNearer(Node node, int end) {
        int goal = goal(node);
        double distance = goal < 0 ? 0 : distance(goal, node);
        for (; goal >= 0 && node.next < end; node.next++) {
            Optional<S> after = afterNext(node);
            if (after.isPresent() && space.distance(goal, after.get(), node.state) < distance) {
                return take(node, after.get());
            }
        }
        return begin(node, node.stage, end);
    }

    private boolean takeAny(Node node) {
        Optional<S> after = afterNext(node);
        return after.isPresent() ? take(node, after.get()) : begin(node, node.stage, node.next + 1);
    }

    /** Of the pending operations that do not fit, the first to return; -1 if all fit. */
    private int goal(Node node) {
        int goal = -1;
        for (int slot = 0; slot < window.slotCount(); slot++) {
            int operation = window.pending(slot);
            if (operation >= 0
                    && !StateSpace.isSet(node.bits, slot)
                    && (goal < 0 || part.returnsAt[operation] < part.returnsAt[goal])
                    && space.tried(operation, node.state).isEmpty()) {
                goal = operation;
            }
        }
        return goal;
    }

    private int nextPlace(Node node) {
        return window.unknownCount() - 1 - node.next;
    }

    /**
     * The state after the next unknown operation; empty if it does nothing, or is not the last
     * unused one of those that ask the same.
     */
    private Optional<S> afterNext(Node node) {
        int place = nextPlace(node);
        int operation = part.unknowns[place];
        int[] alike = part.members.get(part.kinds[operation]);
        int last = window.asked(part.kinds[operation]) - 1;
        for (; last >= 0 && node.used.places.get(part.unknownPlaces[alike[last]]); last--) {
            space.spend(1);
        }
        space.spend(1);
        return last >= 0 && alike[last] == operation
                ? space.tried(operation, node.state)
                : Optional.empty();
    }

    private boolean take(Node node, S after) {
        BitSet places = (BitSet) node.used.places.clone();
        places.set(nextPlace(node));
        space.hold(places.size() / Byte.SIZE);
        Used used = new Used(places, node.price(), node.event);
        node.next++;
        open.add(node);
        return enter(space.stateId(after), node.bits.clone(), used);
    }

    /** Goes on from the window's event until an operation returns that has to be chosen. */
    private boolean enter(int state, long[] bits, Used used) {
        int returning = space.advance(state, bits);
        if (returning == StateSpace.END) {
            return true;
        }
        int count = window.unknownCount();
        long[] recent = used.places.get(Math.max(0, count - RECENT), count).toLongArray();
        bits[space.slotWords] = recent.length == 0 ? 0 : recent[0];
        if (space.visit(state, bits)) {
            int[] pending = space.inOrder(space.pending(returning, state, bits));
            Node node = new Node(entered++, window.at(), state, bits, remitted(used), pending);
            open.add(node);
            space.hold(NODE_BYTES + 8L * bits.length + 4L * pending.length);
            if (node.event > furthest.event) {
                furthest = node;
            }
        }
        return false;
    }

    /**
     * Who gets further than all before pays no more for it than it gains. Else, where unknown
     * operations are needed at every turn, all that was left behind would come first.
     */
    private Used remitted(Used used) {
        long gain = window.at() - furthest.event;
        long most = furthest.used.price + gain;
        return gain > 0 && most < used.price ? new Used(used.places, most, used.event) : used;
    }
}
