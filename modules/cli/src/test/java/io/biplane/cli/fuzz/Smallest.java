package io.biplane.cli.fuzz;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.language.syntax.TreeWriter;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Makes a scenario file small that shows something: leaves out whatever it shows it without. */
final class Smallest {
    private final Shows shows;

    /** Whether a well-formed file shows it still. */
    interface Shows {
        boolean in(String text) throws IOException;
    }

    private Smallest(Shows shows) {
        this.shows = shows;
    }

    /** The file with as little in it as still shows it. */
    static String of(String text, Shows shows) throws IOException {
        Smallest smallest = new Smallest(shows);
        Tree tree = TreeReader.read("drawn.yaml", text, new ArrayList<>()).orElseThrow();
        Tree before;
        do {
            before = tree;
            for (int part = 0; part < parts(tree); part++) {
                Tree less = without(tree, new int[] {part});
                // Without its horizon a file is no smaller: its run is longer.
                boolean keepsHorizon =
                        less.at("horizon").isPresent() || tree.at("horizon").isEmpty();
                if (keepsHorizon && smallest.isEnough(less)) {
                    tree = less;
                    part--;
                }
            }
        } while (before != tree);
        return TreeWriter.write(tree);
    }

    private boolean isEnough(Tree tree) throws IOException {
        String text = TreeWriter.write(tree);
        try {
            ScenarioFile.parse("drawn.yaml", text, Overrides.NONE);
            return shows.in(text);
        } catch (InvalidScenario nothingToRun) {
            return false;
        }
    }

    /** Entries and items of a tree, at every depth. */
    private static int parts(Tree tree) {
        return below(tree).stream().mapToInt(part -> 1 + parts(part)).sum();
    }

    private static List<Tree> below(Tree tree) {
        if (tree instanceof Tree.Mapping mapping) {
            return mapping.entries().stream().map(Tree.Entry::value).toList();
        }
        return tree instanceof Tree.Sequence sequence ? sequence.items() : List.of();
    }

    /** The tree without its n-th part, larger ones first; {@code n[0]} counts down. */
    private static Tree without(Tree tree, int[] n) {
        if (tree instanceof Tree.Mapping mapping) {
            List<Tree.Entry> entries = new ArrayList<>();
            for (Tree.Entry entry : mapping.entries()) {
                if (n[0]-- != 0) {
                    entries.add(new Tree.Entry(entry.key(), without(entry.value(), n)));
                }
            }
            return new Tree.Mapping(entries, mapping.position());
        }
        if (tree instanceof Tree.Sequence sequence) {
            List<Tree> items = new ArrayList<>();
            for (Tree item : sequence.items()) {
                if (n[0]-- != 0) {
                    items.add(without(item, n));
                }
            }
            return new Tree.Sequence(items, sequence.position());
        }
        return tree;
    }
}
