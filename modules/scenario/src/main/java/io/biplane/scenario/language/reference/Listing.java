package io.biplane.scenario.language.reference;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.FeedMetric;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.StreamMetric;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.grammar.VerbShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.model.WorkloadSpec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Words of the language by topic, each with one line of explanation. */
public final class Listing {
    private Listing() {}

    /** A word and what it means. */
    public record Row(String word, String meaning) {}

    /**
     * Topics in order: {@code workloads}, {@code operations}, {@code faults}, {@code checkers},
     * {@code events}, {@code metrics}, {@code versions}.
     */
    public static Map<String, List<Row>> topics() {
        Map<String, List<Row>> topics = new LinkedHashMap<>();
        topics.put("workloads", workloads());
        topics.put("operations", verbs(false));
        topics.put("faults", verbs(true));
        topics.put("checkers", checkers());
        topics.put("events", events());
        topics.put("metrics", metrics());
        topics.put("versions", versions());
        return topics;
    }

    private static List<Row> workloads() {
        List<Row> rows = new ArrayList<>();
        for (WorkloadSpec.Kind workload : WorkloadSpec.Kind.values()) {
            boolean isOwn = workload == WorkloadSpec.Kind.OWN;
            rows.add(new Row(isOwn ? "<class>" : workload.word(), workload.summary()));
        }
        return rows;
    }

    private static List<Row> verbs(boolean faults) {
        List<VerbShape> verbs = faults ? VerbKeys.FAULTS : VerbKeys.OPERATIONS;
        return verbs.stream()
                .map(verb -> new Row(verb.word(), verb.section().doc()))
                .toList();
    }

    private static List<Row> checkers() {
        List<Row> rows = new ArrayList<>();
        for (Check.Kind kind : Check.Kind.values()) {
            String word = kind == Check.Kind.OWN
                    ? "<class>"
                    : kind == Check.Kind.SQL ? "sql: <query>" : kind.word();
            rows.add(new Row(word + (kind.needsLoad() ? "(<load>)" : ""), kind.summary()));
        }
        return rows;
    }

    private static List<Row> events() {
        List<Row> rows = new ArrayList<>();
        for (Coverage.Word word : Coverage.Word.values()) {
            rows.add(new Row(word.word(), word.summary() + " (" + word.stateChange() + ")"));
        }
        return rows;
    }

    private static List<Row> metrics() {
        List<Row> rows = new ArrayList<>();
        for (LoadMetric metric : LoadMetric.values()) {
            rows.add(new Row("<load>." + metric.word(), metric.summary()));
        }
        rows.add(new Row(
                "<load>.<operation>.<metric>",
                "the same for one kind of operation, such as kv.write.p99"));
        for (StreamMetric metric : StreamMetric.values()) {
            rows.add(new Row("<stream>." + metric.word(), metric.summary()));
        }
        rows.add(new Row(
                "<restore>.<metric>",
                "rpo, rto and lost_writes of a restore step that moves clients, by the step's id"));
        for (FeedMetric metric : FeedMetric.values()) {
            rows.add(new Row("changefeed." + metric.word(), metric.summary()));
        }
        rows.add(new Row(
                "changefeed.<table>.<metric>",
                "the same for the changes and jobs of one table, such as changefeed.orders.lag"));
        rows.add(new Row("duration", "how long the step of 'during <step>' took"));
        rows.add(new Row(
                Metric.RangesWithoutQuorum.WORD,
                "the most ranges at one time of which no majority of voters is up and connected;"
                        + " sampled each second, system ranges included"));
        rows.add(new Row(
                Metric.RangesLost.WORD,
                "ranges that are lost for good by the end of the scope, without those that a"
                        + " failover or restore has replaced; a run that loses any fails unless"
                        + " the file bounds this"));
        rows.add(
                new Row(
                        Metric.UnderreplicatedTime.WORD,
                        "for how long some range had a voter on a node that is not live; sampled each second"));
        rows.add(new Row("count(<kind>)", "state changes of a kind, as count(kv.redirect)"));
        return rows;
    }

    private static List<Row> versions() {
        return Names.releases().stream()
                .map(release -> new Row(release, "release " + release))
                .toList();
    }
}
