package io.biplane.scenario.language.bind;

import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.expect.StreamMetric;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.language.grammar.ExpectShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.language.types.BoundText;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.Expectations;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Binds what is expected. */
final class ExpectBinder {
    /** Checked in every run, written or not. */
    private static final List<Check.Kind> ALWAYS = List.of(
            Check.Kind.RAFT_SAFETY, Check.Kind.SINGLE_LEASEHOLDER, Check.Kind.TENANT_ISOLATION);

    private final Known known;
    private final List<Variant> variants;
    private final Variant variant;
    private final List<TimelineStep> timeline;
    private final StepTimes times;

    /** Whether no step is left out, or made to wait by a budget. */
    private final boolean areTimesSure;

    /** Labels of variants that something is expected of. */
    private final Set<String> meant = new TreeSet<>();

    /** By {@code key=}, the first expectation of a value that a flag has taken away. */
    private final Map<String, SourcePosition> passedOver = new TreeMap<>();

    /**
     * A binder.
     *
     * @param variants all of the file
     * @param variant the one that is bound
     * @param times of the timeline's steps
     */
    ExpectBinder(
            Known known,
            List<Variant> variants,
            Variant variant,
            List<TimelineStep> timeline,
            StepTimes times,
            boolean areTimesSure) {
        this.areTimesSure = areTimesSure;
        this.timeline = timeline;
        this.times = times;
        this.known = known;
        this.variants = variants;
        this.variant = variant;
    }

    /** The expectations; the default checks are marked at {@code title}. */
    Expectations bind(ExpectShape.Expected expected, SourcePosition title) {
        List<Check> checks = new ArrayList<>();
        List<Check> written = expected.always().stream()
                .filter(check -> check.variant().map(variant::has).orElse(true))
                .map(check -> SqlBinder.bound(check, known))
                .toList();
        checkDemands(written);
        SqlBinder.checkNames(written, known.context());
        List<Check.Kind> always = new ArrayList<>(ALWAYS);
        if (known.clusters().areSeveral()) {
            always.add(Check.Kind.CLUSTER_ISOLATION);
        }
        if (!known.streams().names().isEmpty()) {
            always.add(Check.Kind.STANDBY_EQUAL);
        }
        for (Check.Kind kind : always) {
            checks.add(written.stream()
                    .filter(check -> check.kind() == kind)
                    .findFirst()
                    .orElse(new Check(kind, Optional.empty(), title)));
        }
        written.stream().filter(check -> !always.contains(check.kind())).forEach(checks::add);
        // A check for one variant also says that the others are not to have it.
        known.loads().stream()
                .filter(LoadSpec::hasDefaultChecks)
                .filter(load -> expected.always().stream()
                        .noneMatch(check -> check.load().equals(Optional.of(load.name()))))
                .forEach(load -> checks.addAll(DefaultChecks.of(load)));
        written.forEach(this::checkLoad);
        // What a flag leaves no variant for is still to be spelled right.
        expected.always().stream()
                .filter(check -> !written.contains(check))
                .forEach(check ->
                        check.load().ifPresent(load -> known.checkLoad(load, check.position())));
        expected.always()
                .forEach(check ->
                        check.variant().ifPresent(label -> checkVariant(label, check.position())));
        expected.sometimes()
                .forEach(coverage -> coverage.variant()
                        .ifPresent(label -> checkVariant(label, coverage.position())));
        List<Coverage> sometimes = expected.sometimes().stream()
                .filter(coverage -> coverage.variant().map(variant::has).orElse(true))
                .toList();
        List<Threshold> thresholds = new ArrayList<>();
        for (var each : expected.scopes()) {
            var scope = new MapShape.Named<>(
                    scope(each.key(), each.position()), each.text(), each.position(), each.value());
            for (var entry : scope.value()) {
                bindThreshold(scope, entry).ifPresent(thresholds::add);
            }
        }
        noteValuesWithoutExpectations();
        return new Expectations(checks, sometimes, thresholds, FaultBudget.NONE, false);
    }

    /** One run has one finding of a check. */
    private void checkDemands(List<Check> checks) {
        for (int i = 0; i < checks.size(); i++) {
            Check check = checks.get(i);
            checks.subList(0, i).stream()
                    .filter(other ->
                            other.isOfSameProperty(check) && other.demand() != check.demand())
                    .findFirst()
                    .ifPresent(other -> known.context()
                            .mistake(
                                    check.position(),
                                    "'" + check.label() + "' contradicts '" + other.label() + "'",
                                    "keep one, or give each its variant: 'with <key>=<value>'"));
        }
    }

    private void checkLoad(Check check) {
        if (check.kind() == Check.Kind.STANDBY_EQUAL && known.streams().names().isEmpty()) {
            known.context()
                    .mistake(
                            check.position(),
                            "'standby_equal' checks replication streams, and the file has none",
                            "add streams: { dr: { from: east.main, to: west.main } }");
        }
        if (check.load().isEmpty()) {
            return;
        }
        Optional<LoadSpec> load = known.checkLoad(check.load().get(), check.position());
        List<WorkloadSpec.Kind> fitting = switch (check.kind()) {
            case LINEARIZABLE -> List.of(WorkloadSpec.Kind.KV, WorkloadSpec.Kind.APPEND);
            case SERIALIZABLE -> List.of(WorkloadSpec.Kind.APPEND);
            case SPAN_COUNTS -> List.of(WorkloadSpec.Kind.KV);
            case BANK_TOTAL -> List.of(WorkloadSpec.Kind.BANK);
            case ROWS_CONSISTENT -> List.of(WorkloadSpec.Kind.RECORDS);
            case NO_LOST_WRITES ->
                List.of(WorkloadSpec.Kind.KV, WorkloadSpec.Kind.BANK, WorkloadSpec.Kind.SQL);
            case OWN,
                    SQL,
                    RAFT_SAFETY,
                    SINGLE_LEASEHOLDER,
                    TENANT_ISOLATION,
                    CLUSTER_ISOLATION,
                    EFFECTIVE_SETTINGS,
                    ZONES_OBEYED,
                    INDEXES_EQUAL,
                    RESTORES_EQUAL,
                    STANDBY_EQUAL,
                    CHANGEFEED_GUARANTEES,
                    VERSION_ORDER -> List.of(WorkloadSpec.Kind.values());
        };
        if (load.isPresent() && !fitting.contains(load.get().workload().kind())) {
            report(
                    check.position(),
                    "check '" + check.kind().word() + "' is for workload "
                            + fitting.stream()
                                    .map(WorkloadSpec.Kind::word)
                                    .collect(Collectors.joining(" or "))
                            + ", and load '" + load.get().name() + "' is "
                            + load.get().workload().word());
        }
    }

    private boolean isOfThisVariant(Scope scope) {
        return scope.variant().map(variant::has).orElse(true);
    }

    /** A scope whose names lead somewhere. */
    private Scope scope(Scope scope, SourcePosition position) {
        scope.window().reference().ifPresent(step -> known.checkStep(step, position));
        if (isOfThisVariant(scope)) {
            times.checkRoom(scope.window(), position, known.context());
            if (areTimesSure) {
                times.noteNextStep(scope.window(), position, known.context());
            }
        }
        scope.variant().ifPresent(label -> checkVariant(label, position));
        int failuresBefore = known.context().failures();
        // What is not there is told once, not again for each metric.
        Optional<String> virtualCluster = scope.virtualCluster()
                .map(name -> known.virtualCluster(name, position))
                .filter(name -> known.context().failures() == failuresBefore);
        return new Scope(scope.window(), virtualCluster, scope.variant());
    }

    /**
     * A flag leaves one value of a compared key; what is expected of the others is passed over
     * then.
     */
    private boolean isOfKeyWithOneValue(String label) {
        String name = label.substring(0, Math.max(0, label.indexOf('=')));
        boolean isOfOneKey = !label.matches(".*(,| with ).*=.*");
        return isOfOneKey
                && variants.stream()
                                .flatMap(one -> one.choices().stream())
                                .filter(choice -> choice.name().equals(name))
                                .map(Variant.Choice::value)
                                .distinct()
                                .count()
                        == 1;
    }

    /** Of a value that the file does not know nothing is expected, though it is of each other. */
    private void noteValuesWithoutExpectations() {
        passedOver.forEach((key, position) -> {
            if (meant.stream().noneMatch(label -> label.contains(key))) {
                known.context()
                        .note(
                                position,
                                "nothing that is expected 'with " + key
                                        + "…' is checked: none of it is for " + variant.label());
            }
        });
    }

    private void checkVariant(String label, SourcePosition position) {
        if (variants.stream().anyMatch(one -> one.has(label))) {
            meant.add(label);
            return;
        }
        List<String> choices = List.of(label.split(",(?=[^,=]+=)"));
        long keys =
                choices.stream().map(choice -> choice.split("=")[0]).distinct().count();
        if (keys > 1 && keys == choices.size()) {
            choices.forEach(choice -> checkVariant(choice, position));
            return;
        }
        if (isOfKeyWithOneValue(label)) {
            if (label.contains("=")) {
                passedOver.putIfAbsent(label.substring(0, label.indexOf('=') + 1), position);
            }
            known.context().passOver(position, label);
            return;
        }
        List<String> labels = variants.stream()
                .flatMap(one -> one.choices().stream())
                .map(Variant.Choice::label)
                .distinct()
                .toList();
        known.context()
                .mistake(
                        position,
                        (label.contains("=") ? "'compare' has" : "there is") + " no variant '"
                                + label + "'" + Suggestion.hint(label, labels),
                        labels.isEmpty()
                                ? "the file compares nothing"
                                : "variants: " + String.join(", ", labels));
    }

    private Optional<Threshold> bindThreshold(
            MapShape.Named<Scope, ?> scope, MapShape.Named<Metric, BoundText> entry) {
        Metric metric = entry.key();
        boolean fits = checkMetric(metric, scope.key(), entry.position());
        Optional<Bound> bound = bound(metric, entry.value(), entry.position());
        if (areTimesSure
                && bound.filter(Bound.TimesBefore.class::isInstance).isPresent()
                && isOfThisVariant(scope.key())) {
            noteLackOfCalm(metric, entry.position());
        }
        return bound.filter(
                        limit -> fits && checkPlace(metric, scope.key(), limit, entry.position()))
                .map(limit -> new Threshold(
                        metric,
                        scope.key(),
                        limit,
                        metric.text() + " " + limit.text()
                                + (scope.text().equals("overall") ? "" : " " + scope.text()),
                        entry.position()));
    }

    /** No mistake: a variant or a seed may leave the step out. */
    private void noteLackOfCalm(Metric metric, SourcePosition position) {
        Optional<LoadSpec> load = known.loads().stream()
                .filter(one -> metric instanceof Metric.OfLoad own && own.load().equals(one.name()))
                .findFirst();
        times.lackOfCalm(load)
                .ifPresent(why -> known.context()
                        .note(position, "there is nothing to compare this with: " + why));
    }

    private boolean checkMetric(Metric metric, Scope scope, SourcePosition position) {
        if (metric instanceof Metric.StepDuration && !(scope.window() instanceof Scope.During)) {
            report(position, "'duration' is of a step and stands under 'during <step>'");
            return false;
        }
        if (metric instanceof Metric.OfStream ofStream) {
            checkStreamOrRestore(ofStream, position);
        }
        if (!(metric instanceof Metric.OfLoad ofLoad)) {
            return true;
        }
        Optional<LoadSpec> load = known.checkLoad(ofLoad.load(), position);
        if (ofLoad.metric() == LoadMetric.TIME_TO_RECOVER
                && !checkRecovery(load, scope, position)) {
            return false;
        }
        return load.isEmpty()
                || !isOfThisVariant(scope)
                || known.checkOperation(load.get(), ofLoad, position);
    }

    /** The name is a stream's, or else that of a restore step. */
    private void checkStreamOrRestore(Metric.OfStream metric, SourcePosition position) {
        Optional<TimelineStep> restore = timeline.stream()
                .filter(step -> step.group().equals(metric.stream())
                        && step.verb() instanceof AdminVerb.Restore)
                .findFirst();
        if (known.streams().names().contains(metric.stream())) {
            if (restore.filter(TimelineStep::isRestoreWithClients).isPresent()) {
                report(
                        position,
                        "'" + metric.stream()
                                + "' is both a stream and a restore step: rename one");
            }
        } else if (restore.isEmpty()) {
            known.checkStream(metric.stream(), position);
        } else if (metric.metric() == StreamMetric.LAG) {
            report(position, "a restore has no lag: its metrics are rpo, rto and lost_writes");
        } else if (!restore.get().isRestoreWithClients()) {
            report(
                    position,
                    "'" + metric.text() + "' is measured on clients, and step '" + metric.stream()
                            + "' moves none: give it the key load, such as load: kv");
        }
    }

    private boolean checkRecovery(Optional<LoadSpec> load, Scope scope, SourcePosition position) {
        if (!(scope.window() instanceof Scope.During || scope.window() instanceof Scope.After)) {
            report(
                    position,
                    "'time_to_recover' runs from a step: write it under 'during <step>'"
                            + " for the time from its start, or under 'after <step>' for the time from its end");
            return false;
        }
        if (isOfThisVariant(scope)
                && load.filter(one -> one.sloNanos().isEmpty()).isPresent()) {
            report(
                    position,
                    "'time_to_recover' needs a latency objective: give load '"
                            + load.get().name() + "' the key slo, such as slo: 500ms");
            return false;
        }
        return true;
    }

    /**
     * Of a load that runs elsewhere a virtual cluster has no operations: that there are none can be
     * expected, and nothing else.
     */
    private boolean checkPlace(Metric metric, Scope scope, Bound bound, SourcePosition position) {
        if (scope.virtualCluster().isEmpty() || !isOfThisVariant(scope)) {
            return true;
        }
        String place = scope.virtualCluster().get();
        if (!(metric instanceof Metric.OfLoad ofLoad)) {
            known.context()
                    .mistake(
                            position,
                            "'" + metric.text() + "' is of no virtual cluster: 'for " + place
                                    + "' is about operations of loads",
                            "write it in a scope without 'for " + place + "'");
            return false;
        }
        Optional<LoadSpec> elsewhere = known.loads().stream()
                .filter(load -> load.name().equals(ofLoad.load()))
                .filter(load -> !ClusterSpec.isServedBy(
                        known.clusters().bound(), load.virtualCluster(), place))
                .findFirst();
        boolean isNone = ofLoad.metric().isKnownOfNone()
                && bound instanceof Bound.Absolute absolute
                && absolute.comparison().holds(0, absolute.limit());
        if (elsewhere.isEmpty() || isNone) {
            return true;
        }
        String home = elsewhere.get().virtualCluster();
        known.context()
                .mistake(
                        position,
                        "load '" + ofLoad.load() + "' lives in virtual cluster '" + home
                                + "', so it has no operations in '" + place + "'",
                        "write 'for " + home + "'; that there are none is '" + ofLoad.load()
                                + ".operations: 0'");
        return false;
    }

    private Optional<Bound> bound(Metric metric, BoundText text, SourcePosition position) {
        if (text.unit().isEmpty() && metric instanceof Metric.StepDuration) {
            report(position, "a step has no duration before it fires: write it like < 5s");
            return Optional.empty();
        }
        if (text.unit().isEmpty()
                && (metric instanceof Metric.RangesWithoutQuorum
                        || metric instanceof Metric.RangesLost
                        || metric instanceof Metric.UnderreplicatedTime
                        || metric instanceof Metric.OfLoad ofLoad
                                && ofLoad.metric() == LoadMetric.TIME_TO_RECOVER)) {
            report(
                    position,
                    "'" + metric.text()
                            + "' cannot be compared with the time before: write it like "
                            + metric.unit().example());
            return Optional.empty();
        }
        if (text.unit().isEmpty()) {
            return Optional.of(new Bound.TimesBefore(text.comparison(), text.value(), text.text()));
        }
        if (text.unit().get() != metric.unit()) {
            known.context()
                    .mistake(
                            position,
                            "'" + metric.text() + "' is " + metric.unit().words() + ", so '"
                                    + text.text().substring(text.text().indexOf(' ') + 1)
                                    + "' cannot be its bound",
                            "write it like " + metric.unit().example());
            return Optional.empty();
        }
        return Optional.of(new Bound.Absolute(text.comparison(), text.value(), text.text()));
    }

    private void report(SourcePosition position, String message) {
        known.context().mistake(position, message);
    }
}
