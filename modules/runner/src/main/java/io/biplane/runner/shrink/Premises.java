package io.biplane.runner.shrink;

import io.biplane.runner.api.CheckResult;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What the demand of a step rests on. Without it the demand fails on any cluster, mended or not, so
 * it stays when the run is made smaller.
 *
 * @param steps ids of the steps that stay, the demanding one last; none for another failure
 * @param restsOnAll whether it demands a refusal or what the cluster says of itself, or is a
 *     decommission or finalization that was refused: versions, nodes and the lengths of faults may
 *     be the reason for those
 * @param needsLoads whether it demands something of a table that a load writes
 */
public record Premises(List<String> steps, boolean restsOnAll, boolean needsLoads) {
    /** Of a failure that is no step's demand. */
    public static final Premises NONE = new Premises(List.of(), false, false);

    /** What shows versions, nodes, ranges or virtual clusters; a setting is what was set. */
    private static final Pattern OF_THE_CLUSTER = Pattern.compile(
            "(?is)\\bSHOW\\s+(?!CLUSTER\\s+SETTING\\s+(?!version\\b))|\\b(crdb_internal|system)\\.|\\bversion\\(");

    public Premises {
        steps = List.copyOf(steps);
    }

    /**
     * Of the first step that is a statement or demands a refusal, and has failed.
     *
     * @param fired the run's steps, in the order in which they have begun
     * @param failed the checks that are broken in the way that is looked for
     */
    public static Premises of(
            List<TimelineStep> fired, List<LoadSpec> loads, List<CheckResult> failed) {
        for (int i = 0; i < fired.size(); i++) {
            TimelineStep step = fired.get(i);
            boolean restsOnAll = step.verb().refusal().isPresent()
                    || step.verb().has(VerbFacts.Trait.HAS_PRECONDITIONS)
                    || asksOfTheCluster(step);
            if ((restsOnAll || isStatement(step))
                    && failed.stream()
                            .anyMatch(check -> check.name().equals("step " + step.id()))) {
                return new Premises(
                        fired.subList(0, i + 1).stream()
                                .filter(earlier -> restsOnAll || isStatement(earlier))
                                .map(TimelineStep::id)
                                .toList(),
                        restsOnAll,
                        step.verb() instanceof AdminVerb.Sql sql
                                && (restsOnAll || sql.rows().isPresent())
                                && loads.stream().anyMatch(load -> mayRead(sql.statement(), load)));
            }
        }
        return NONE;
    }

    private static boolean asksOfTheCluster(TimelineStep step) {
        return step.verb() instanceof AdminVerb.Sql sql
                && sql.rows().isPresent()
                && OF_THE_CLUSTER.matcher(sql.statement()).find();
    }

    private static boolean isStatement(TimelineStep step) {
        return step.verb().facts().course() == VerbFacts.Course.STATEMENT;
    }

    /**
     * Whether a statement may be about a load's rows. A load's table has its name, with which those
     * of settings may begin; those of one's own workload have any.
     */
    public static boolean mayRead(String statement, LoadSpec load) {
        return load.workload().isOwn()
                || Pattern.compile("(?i)\\b" + Pattern.quote(load.name()) + "\\b(?!\\.)")
                        .matcher(statement)
                        .find();
    }
}
