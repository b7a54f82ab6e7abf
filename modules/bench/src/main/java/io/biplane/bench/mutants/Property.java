package io.biplane.bench.mutants;

import io.biplane.raft.invariant.GroupInvariants;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.LoadMetric;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Something that Biplane can find broken. One that no planted bug makes fire may be blind.
 *
 * <p>Raft's invariants, the words of {@code always} and the metrics of loads come from the
 * product's own lists, so that a new one is missed here until it has its bug.
 *
 * @param failure found in the words of a failure of it, as a {@link Finding} has them
 */
record Property(String group, String name, Pattern failure) {
    private static final String CLUSTER = "Invariants of a cluster";
    private static final String EXPECTATIONS = "Expectations";

    static final Property SOMETIMES = of(EXPECTATIONS, "sometimes", "^absence sometimes ");

    /** They have no name but their sentence. */
    private static final List<Property> OF_CLUSTERS = List.of(
            invariant("nobody else would serve under a lease", "under lease # while n# would"),
            invariant("at most one would serve, each second", "would both serve"),
            invariant("no lease is served under after a later one", "under lease # after"),
            invariant("who serves has all acknowledged writes", "but a write at # was"),
            invariant("a lease starts after all that was served", "under a lease from"),
            invariant("no write below a closed timestamp", "which has closed"),
            invariant("a lease ends with its process", "of its previous incarnation"),
            invariant("a leader lease rests on promises", "while a quorum is free"),
            invariant("commands apply under their own lease", "where lease # is in force"),
            invariant("replicas apply the same history", "has applied another history"),
            invariant("support is durable before it is promised", "before that is durable"),
            invariant("support is kept", "n# has promised n#"),
            invariant("a drained node serves nothing", "has drained, and would serve"),
            invariant("a drained node leads nothing", "has drained, and leads"),
            invariant("a drained node is given no lease", "has drained, and gets lease"),
            invariant("a drain lets transactions end", "ends itself in a transaction"),
            invariant("a drain keeps its limit", "ends sessions before its limit"),
            invariant("a client reaches whom it names", "a client of # reached"),
            invariant("a log answers what the disk has", "before a sync has covered it"),
            invariant("every node serves again", "runs no # server of"),
            invariant("every replica catches up", "has the rest in its log"),
            invariant("a stopped service is not answered", "though its service is stopped"),
            invariant("routes never grow older", "a client takes generation # of r# for newer"));

    /** All there are, group by group. */
    static List<Property> all() {
        List<Property> all = new ArrayList<>();
        for (String name : new GroupInvariants().names()) {
            all.add(of("Invariants of Raft", name, "^invariant " + name + ":"));
        }
        all.addAll(OF_CLUSTERS);
        for (Check.Kind kind : Check.Kind.values()) {
            if (kind != Check.Kind.OWN) {
                all.add(of("Words of always", kind.word(), failureOf(kind)));
            }
        }
        for (LoadMetric metric : LoadMetric.values()) {
            all.add(bound(metric.word(), "\\S+\\." + metric.word()));
        }
        all.add(bound("duration", "duration"));
        all.add(bound("a count of state changes", "(?!duration |sometimes )\\w+"));
        all.add(SOMETIMES);
        all.add(of(EXPECTATIONS, "quiet", "^\\w+ quiet from "));
        all.add(of(EXPECTATIONS, "what a step demands", "^step step "));
        return all;
    }

    /**
     * The one of that name.
     *
     * @throws IllegalArgumentException when there is none
     */
    static Property named(String name) {
        return all().stream()
                .filter(property -> property.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no property '" + name
                        + "'; write one of: "
                        + all().stream().map(Property::name).collect(Collectors.joining("; "))));
    }

    /** Those that are watched at every event end the run with a sentence. */
    private static String failureOf(Check.Kind kind) {
        return switch (kind) {
            case SINGLE_LEASEHOLDER -> "^invariant .*(while n# would serve|would both serve)";
            case TENANT_ISOLATION -> "^invariant # reached # on n# for";
            case CLUSTER_ISOLATION -> "^invariant .* of another cluster";
            case EFFECTIVE_SETTINGS -> "^invariant the server on .* and the rows say";
            case RAFT_SAFETY,
                    VERSION_ORDER,
                    ZONES_OBEYED,
                    INDEXES_EQUAL,
                    RESTORES_EQUAL,
                    STANDBY_EQUAL,
                    CHANGEFEED_GUARANTEES,
                    NO_LOST_WRITES,
                    LINEARIZABLE,
                    SERIALIZABLE,
                    SPAN_COUNTS,
                    BANK_TOTAL,
                    ROWS_CONSISTENT,
                    SQL,
                    OWN -> "^check " + kind.word() + "\\b";
        };
    }

    private static Property invariant(String name, String words) {
        return of(CLUSTER, name, "^invariant .*" + words);
    }

    private static Property bound(String name, String metric) {
        return of(EXPECTATIONS, name, "^(threshold|absence) " + metric + " [<=>]");
    }

    private static Property of(String group, String name, String failure) {
        return new Property(group, name, Pattern.compile(failure));
    }

    /** Whether it is among what was broken when a bug was found. */
    boolean firesIn(Finding finding) {
        return finding.caught().failures().stream()
                .anyMatch(words -> failure.matcher(words).find());
    }
}
