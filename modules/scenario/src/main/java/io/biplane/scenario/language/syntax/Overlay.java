package io.biplane.scenario.language.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Sets values in a tree by path; the tree given stays as it is. */
public final class Overlay {
    private Overlay() {}

    /**
     * The tree with {@code value} under some keys, the last of which need not be there yet. A step
     * {@code *} means every entry of a mapping; an item of a sequence goes by its {@code id}. Empty
     * when something on the way does not exist.
     *
     * @param mayMake whether the mapping under these keys is there even when it is not written
     */
    public static Optional<Tree> set(
            Tree tree, List<String> keys, Tree value, Predicate<List<String>> mayMake) {
        return new Setting(keys, value, mayMake)
                .in(tree, 0)
                .filter(changed -> !keys.contains("*") || holds(changed, value));
    }

    /** Whether a value stands anywhere in a tree; a {@code *} may have meant nothing. */
    private static boolean holds(Tree tree, Tree value) {
        if (tree.equals(value)) {
            return true;
        }
        if (tree instanceof Tree.Mapping mapping) {
            return mapping.entries().stream().anyMatch(entry -> holds(entry.value(), value));
        }
        return tree instanceof Tree.Sequence list
                && list.items().stream().anyMatch(item -> holds(item, value));
    }

    /** The tree with a value under a top-level key. */
    public static Optional<Tree> set(Tree tree, String key, Tree value) {
        return set(tree, List.of(key), value, keys -> false);
    }

    private record Setting(List<String> keys, Tree value, Predicate<List<String>> mayMake) {
        /** What becomes of the tree that stands under the first {@code depth} keys. */
        private Optional<Tree> in(Tree tree, int depth) {
            if (depth == keys.size()) {
                return Optional.of(value);
            }
            if (tree instanceof Tree.Scalar scalar && scalar.isEmpty()) {
                return keys.get(depth).equals("*")
                        ? Optional.of(tree)
                        : in(new Tree.Mapping(List.of(), tree.position()), depth);
            }
            String key = keys.get(depth);
            if (tree instanceof Tree.Sequence sequence) {
                return inItems(sequence, key, depth);
            }
            if (!(tree instanceof Tree.Mapping mapping)) {
                return Optional.empty();
            }
            List<Tree.Entry> entries = new ArrayList<>();
            boolean found = key.equals("*");
            for (Tree.Entry entry : mapping.entries()) {
                boolean isMeant = key.equals("*") || entry.key().text().equals(key);
                Optional<Tree> changed =
                        isMeant ? in(entry.value(), depth + 1) : Optional.of(entry.value());
                if (changed.isEmpty()) {
                    return Optional.empty();
                }
                found |= isMeant;
                entries.add(new Tree.Entry(entry.key(), changed.get()));
            }
            // A section that is not written has no entries that a * could mean, and keeps its
            // default.
            if (!found && !keys.subList(depth, keys.size()).contains("*")) {
                Optional<Tree> made = made(depth);
                if (made.isEmpty()) {
                    return Optional.empty();
                }
                entries.add(
                        new Tree.Entry(new Tree.Scalar(key, true, value.position()), made.get()));
            }
            return Optional.of(new Tree.Mapping(entries, mapping.position()));
        }

        /** What stands under a key that is not written. */
        private Optional<Tree> made(int depth) {
            boolean isLast = depth == keys.size() - 1;
            return isLast || mayMake.test(keys.subList(0, depth + 1))
                    ? in(new Tree.Mapping(List.of(), value.position()), depth + 1)
                    : Optional.empty();
        }

        /** The id of a repeated step names its firings where they are written out. */
        private Optional<Tree> inItems(Tree.Sequence sequence, String id, int depth) {
            List<Tree> items = new ArrayList<>();
            boolean found = false;
            for (Tree item : sequence.items()) {
                boolean isMeant = item.at("id")
                        .filter(own -> own instanceof Tree.Scalar text
                                && (text.text().equals(id) || text.text().startsWith(id + "#")))
                        .isPresent();
                Optional<Tree> changed = isMeant ? in(item, depth + 1) : Optional.of(item);
                if (changed.isEmpty()) {
                    return Optional.empty();
                }
                found |= isMeant;
                items.add(changed.get());
            }
            return found
                    ? Optional.of(new Tree.Sequence(items, sequence.position()))
                    : Optional.empty();
        }
    }

    /**
     * The tree without what stands under some keys of nested mappings; the tree given when nothing
     * does.
     */
    public static Tree without(Tree tree, List<String> keys) {
        String key = keys.get(0);
        List<String> rest = keys.subList(1, keys.size());
        if (rest.isEmpty()) {
            return without(tree, key);
        }
        if (!(tree instanceof Tree.Mapping mapping)) {
            return tree;
        }
        List<Tree.Entry> entries = mapping.entries().stream()
                .map(entry -> entry.key().text().equals(key)
                        ? new Tree.Entry(entry.key(), without(entry.value(), rest))
                        : entry)
                .toList();
        return new Tree.Mapping(entries, mapping.position());
    }

    /** The tree without a top-level key. */
    public static Tree without(Tree tree, String key) {
        if (!(tree instanceof Tree.Mapping mapping)) {
            return tree;
        }
        return new Tree.Mapping(
                mapping.entries().stream()
                        .filter(entry -> !entry.key().text().equals(key))
                        .toList(),
                mapping.position());
    }
}
