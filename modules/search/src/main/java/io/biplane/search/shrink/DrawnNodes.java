package io.biplane.search.shrink;

import io.biplane.runner.shrink.Cuts;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Writes the nodes that a run has drawn into its file. Each step draws from streams of its own, so
 * that is mostly the same run; whoever tries it finds out.
 */
final class DrawnNodes {
    /** A node's name, with its cluster's where there are several. */
    static final Pattern NODE = Pattern.compile("(?<![\\w.-])(?:[\\w-]+\\.)?n[0-9]+\\b");

    private static final Pattern DRAWN = Pattern.compile("(?:[\\w-]+\\.)?any_(?:node|minority)");

    private DrawnNodes() {}

    /** The file with names for what was drawn, and without the steps that drew nobody. */
    static Tree written(Tree file, Baseline baseline, Judge judge) {
        Tree drawing = Cuts.keeping(
                file,
                Cuts.steps(file).stream()
                        .filter(step -> drawing(step, baseline)
                                .map(draws -> !sides(draws, baseline).isEmpty())
                                .orElse(true))
                        .toList());
        List<Tree> steps = new ArrayList<>(Cuts.steps(drawing));
        List<Tree> named = steps.stream().map(step -> named(step, baseline)).toList();
        if (named.equals(Cuts.steps(file))) {
            return file;
        }
        if (canHappen(drawing, named, judge)) {
            return Cuts.withSteps(drawing, named);
        }
        // A file is refused for some things that chance may do, such as killing the dead.
        for (int i = 0; i < steps.size(); i++) {
            Tree drawn = steps.set(i, named.get(i));
            if (!drawn.equals(named.get(i)) && !canHappen(drawing, steps, judge)) {
                steps.set(i, drawn);
            }
        }
        return Cuts.withSteps(drawing, steps);
    }

    private static boolean canHappen(Tree file, List<Tree> steps, Judge judge) {
        return judge.read(TreeWriter.write(Cuts.withSteps(file, steps))).isPresent();
    }

    /** What a step of the file is, if it draws nodes. */
    private static Optional<TimelineStep> drawing(Tree step, Baseline baseline) {
        return baseline.scenario().timeline().stream()
                .filter(TimelineStep::drawsNode)
                .filter(one -> step.at(StepKeys.ID.name()).orElse(step) instanceof Tree.Scalar id
                        && id.text().equals(one.id()))
                .findFirst();
    }

    /** The nodes of each side, without clients; none when it hit nobody. */
    private static List<List<String>> sides(TimelineStep step, Baseline baseline) {
        return baseline.judged().fired().stream()
                .filter(window -> window.step().equals(step.id()))
                .filter(window -> !window.machines().isEmpty())
                .flatMap(window -> window.sides().stream())
                .map(side -> side.stream().filter(NODE.asMatchPredicate()).toList())
                .toList();
    }

    /** The step as it is when its sides do not tell drawn nodes from others. */
    private static Tree named(Tree step, Baseline baseline) {
        Optional<TimelineStep> draws = drawing(step, baseline);
        if (draws.isEmpty()) {
            return step;
        }
        List<List<Target>> targets = draws.get().verb().sides();
        List<List<String>> hit = sides(draws.get(), baseline);
        List<List<String>> drawn = new ArrayList<>();
        for (int side = 0; side < Math.min(targets.size(), hit.size()); side++) {
            List<Target> own = targets.get(side).stream()
                    .filter(target -> !(target instanceof Target.Clients))
                    .toList();
            List<String> nodes = hit.get(side);
            for (int i = 0; i < own.size(); i++) {
                if (!DRAWN.matcher(own.get(i).toString()).matches()) {
                    continue;
                }
                if (nodes.isEmpty() || own.size() > 1 && own.size() != nodes.size()) {
                    return step;
                }
                drawn.add(own.size() == 1 ? nodes : List.of(nodes.get(i)));
            }
        }
        return with(step, drawn.iterator());
    }

    /** The tree with the next nodes wherever it leaves them to chance. */
    private static Tree with(Tree tree, Iterator<List<String>> drawn) {
        if (tree instanceof Tree.Mapping mapping) {
            List<Tree.Entry> entries = new ArrayList<>();
            for (Tree.Entry entry : mapping.entries()) {
                entries.add(new Tree.Entry(entry.key(), with(entry.value(), drawn)));
            }
            return new Tree.Mapping(entries, mapping.position());
        }
        if (tree instanceof Tree.Sequence sequence) {
            List<Tree> items = new ArrayList<>();
            for (Tree item : sequence.items()) {
                items.addAll(
                        isDrawn(item) && drawn.hasNext()
                                ? scalars(drawn.next())
                                : List.of(with(item, drawn)));
            }
            return new Tree.Sequence(items, sequence.position());
        }
        if (!isDrawn(tree) || !drawn.hasNext()) {
            return tree;
        }
        List<Tree> nodes = scalars(drawn.next());
        return nodes.size() == 1 ? nodes.get(0) : new Tree.Sequence(nodes, tree.position());
    }

    private static boolean isDrawn(Tree tree) {
        return tree instanceof Tree.Scalar scalar
                && DRAWN.matcher(scalar.text()).matches();
    }

    private static List<Tree> scalars(List<String> nodes) {
        return nodes.stream().<Tree>map(Cuts::scalar).toList();
    }

    /** The files in which one step names a node where it takes any; none if it does not. */
    static List<Tree> eachInPlaceOfAny(Tree file, int index, Scenario scenario) {
        Tree step = Cuts.steps(file).get(index);
        return scenario.clusters().stream()
                .flatMap(cluster -> cluster.founders().stream())
                .map(node -> Cuts.at(step, node.name()))
                .filter(named -> !named.equals(step))
                .map(named -> {
                    List<Tree> steps = new ArrayList<>(Cuts.steps(file));
                    steps.set(index, named);
                    return Cuts.withSteps(file, steps);
                })
                .toList();
    }
}
