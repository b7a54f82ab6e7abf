package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kernel.trace.Hashes;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Tickets by span: an interval tree, balanced as a treap, with one node for each distinct span. A
 * search costs the logarithm of the size for each distinct span that it finds.
 */
@NullMarked
final class SpanIndex {
    private static final class Node {
        private final Span span;
        private final long rank;
        private final TreeSet<Long> tickets = new TreeSet<>();
        private @Nullable Node left;
        private @Nullable Node right;
        /** The greatest end of a span in this subtree. */
        private Key reach;

        Node(Span span, long rank) {
            this.span = span;
            this.rank = rank;
            this.reach = span.end();
        }

        Node with(@Nullable Node newLeft, @Nullable Node newRight) {
            left = newLeft;
            right = newRight;
            reach = further(further(span.end(), left), right);
            return this;
        }

        private static Key further(Key end, @Nullable Node child) {
            return child != null && child.reach.compareTo(end) > 0 ? child.reach : end;
        }
    }

    private @Nullable Node root;
    private long created;

    void add(Span span, long ticket) {
        root = add(root, span, ticket);
    }

    private Node add(@Nullable Node node, Span span, long ticket) {
        if (node == null) {
            Node leaf = new Node(span, Hashes.fold(0, ++created));
            leaf.tickets.add(ticket);
            return leaf;
        }
        int order = compare(span, node.span);
        if (order == 0) {
            node.tickets.add(ticket);
            return node;
        }
        if (order < 0) {
            Node left = add(node.left, span, ticket);
            return left.rank > node.rank
                    ? left.with(left.left, node.with(left.right, node.right))
                    : node.with(left, node.right);
        }
        Node right = add(node.right, span, ticket);
        return right.rank > node.rank
                ? right.with(node.with(node.left, right.left), right.right)
                : node.with(node.left, right);
    }

    /** Does nothing if the ticket does not have that span. */
    void remove(Span span, long ticket) {
        root = remove(root, span, ticket);
    }

    private static @Nullable Node remove(@Nullable Node node, Span span, long ticket) {
        if (node == null) {
            return null;
        }
        int order = compare(span, node.span);
        if (order == 0) {
            node.tickets.remove(ticket);
            return node.tickets.isEmpty() ? join(node.left, node.right) : node;
        }
        return order < 0
                ? node.with(remove(node.left, span, ticket), node.right)
                : node.with(node.left, remove(node.right, span, ticket));
    }

    private static @Nullable Node join(@Nullable Node low, @Nullable Node high) {
        if (low == null || high == null) {
            return low == null ? high : low;
        }
        return low.rank > high.rank
                ? low.with(low.left, join(low.right, high))
                : high.with(join(low, high.left), high.right);
    }

    /** Passes on the tickets of each span that overlaps {@code span}; never an empty set. */
    void forOverlapping(Span span, Consumer<NavigableSet<Long>> found) {
        search(root, span, found);
    }

    private static void search(@Nullable Node node, Span span, Consumer<NavigableSet<Long>> found) {
        if (node == null || node.reach.compareTo(span.start()) <= 0) {
            return;
        }
        search(node.left, span, found);
        if (node.span.start().compareTo(span.end()) < 0) {
            if (node.span.overlaps(span)) {
                found.accept(node.tickets);
            }
            search(node.right, span, found);
        }
    }

    private static int compare(Span one, Span other) {
        int order = one.start().compareTo(other.start());
        return order != 0 ? order : one.end().compareTo(other.end());
    }
}
