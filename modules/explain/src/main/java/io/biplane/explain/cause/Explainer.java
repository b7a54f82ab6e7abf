package io.biplane.explain.cause;

import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.Explanations;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Calms;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Silences;
import io.biplane.testbed.result.Phase;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Says why operations took long: picks the slowest of each phase and the one that stood through
 * each outage, finds what it waited for most, and has {@link Reasons} say why that was so.
 */
public final class Explainer {
    private final List<OperationPath> paths;
    private final List<OperationPath> candidates;
    private final Reasons reasons;
    private final List<OperationPath> wanted;
    private final long endNanos;

    /**
     * An explainer of one run.
     *
     * @param paths the slowest operations, as the recorder kept them
     * @param betweenSteps further candidates for the slowest of a phase
     * @param wanted operations that were asked for
     */
    public Explainer(
            List<OperationPath> paths,
            List<OperationPath> betweenSteps,
            List<OperationPath> wanted,
            Reasons reasons,
            long endNanos) {
        this.paths = paths;
        this.candidates = Stream.concat(paths.stream(), betweenSteps.stream()).toList();
        this.wanted = wanted;
        this.reasons = reasons;
        this.endNanos = endNanos;
    }

    /**
     * Everything there is to say.
     *
     * @param calms whose operations a step can catch under way
     * @param samples every operation that ended
     * @param rangeNames what people call a range, by its id
     */
    public Explanations explain(
            List<Phase> phases,
            List<Samples.Window> calms,
            List<RawSample> samples,
            UnaryOperator<String> rangeNames) {
        Neighbours neighbours = new Neighbours(reasons.facts(), samples);
        return new Explanations(
                slowest(phases, calms, neighbours),
                outages(samples, neighbours, rangeNames),
                wanted.stream().map(path -> explained("", path, neighbours)).toList());
    }

    private Explained explained(String phase, OperationPath path, Neighbours neighbours) {
        RawSample own = path.operation();
        return new Explained(
                phase,
                path,
                neighbours.behind(
                        reasons.of(path), own.load(), own.dueAtNanos(), own.doneAtNanos()));
    }

    /** One a phase and load; an operation counts where it does for bounds. */
    private List<Explained> slowest(
            List<Phase> phases, List<Samples.Window> calms, Neighbours neighbours) {
        List<Explained> slowest = new ArrayList<>();
        long[] countsAt = candidates.stream()
                .map(OperationPath::operation)
                .mapToLong(one -> Calms.countsAt(calms, one.dueAtNanos(), one.doneAtNanos()))
                .toArray();
        for (Phase phase : phases) {
            Map<String, OperationPath> byLoad = new LinkedHashMap<>();
            for (int i = 0; i < countsAt.length; i++) {
                if (countsAt[i] >= phase.fromNanos() && countsAt[i] < phase.untilNanos()) {
                    OperationPath path = candidates.get(i);
                    byLoad.merge(path.operation().load(), path, Explainer::slower);
                }
            }
            byLoad.values().forEach(path -> slowest.add(explained(phase.name(), path, neighbours)));
        }
        return slowest;
    }

    private static OperationPath slower(OperationPath one, OperationPath other) {
        return other.operation().responseNanos() > one.operation().responseNanos() ? other : one;
    }

    private List<Outage> outages(
            List<RawSample> samples, Neighbours neighbours, UnaryOperator<String> rangeNames) {
        Map<String, List<RawSample>> byLoad = new LinkedHashMap<>();
        samples.forEach(sample ->
                byLoad.computeIfAbsent(sample.load(), load -> new ArrayList<>()).add(sample));
        List<Outage> outages = new ArrayList<>();
        byLoad.forEach((load, ofLoad) -> Silences.outages(ofLoad, endNanos)
                .forEach(silence -> outages.add(new Outage(
                        load,
                        silence.fromNanos(),
                        silence.untilNanos(),
                        silence.ranges().stream().map(rangeNames).sorted().toList(),
                        neighbours.behind(
                                reasons.withClocks(
                                        withRefusals(why(load, silence), ofLoad, silence), load),
                                load,
                                silence.fromNanos(),
                                silence.untilNanos())))));
        outages.sort(Comparator.comparingLong(Outage::fromNanos));
        return outages;
    }

    /** One operation that hangs is the witness, also while all others are refused at once. */
    private List<Cause> withRefusals(
            List<Cause> chain, List<RawSample> ofLoad, Silences.Silence silence) {
        List<Cause.Kind> kinds = chain.stream().map(Cause::kind).toList();
        // A wrong clock lets some operations hang, and has others refused.
        if (kinds.contains(Cause.Kind.REFUSAL)
                || kinds.contains(Cause.Kind.STEP) && !kinds.contains(Cause.Kind.CLOCK)) {
            return chain;
        }
        Predicate<RawSample> isWithin = sample -> sample.dueAtNanos() >= silence.fromNanos()
                && sample.dueAtNanos() < silence.untilNanos()
                && isAffected(sample, silence);
        List<RawSample> due = ofLoad.stream().filter(isWithin).toList();
        Predicate<RawSample> isRefused = sample -> sample.ending() == RawSample.Ending.FAIL;
        long refused = due.stream().filter(isRefused).count();
        if (2 * refused <= due.size()) {
            return chain;
        }
        return paths.stream()
                .filter(path -> path.operation().load().equals(due.get(0).load())
                        && isWithin.and(isRefused).test(path.operation()))
                .findFirst()
                .map(path -> Chains.inTurn(
                        List.of(new Cause(
                                Cause.Kind.REFUSAL,
                                path.operation().doneAtNanos(),
                                refused + " of " + due.size() + " operations were refused: "
                                        + path.error())),
                        chain))
                .orElse(chain);
    }

    private List<Cause> why(String load, Silences.Silence silence) {
        LongFunction<List<Cause>> upTo = until -> {
            Silences.Silence part =
                    new Silences.Silence(silence.fromNanos(), until, silence.ranges());
            return witness(load, part).map(witness -> ofAll(witness, part)).orElse(List.of());
        };
        List<Cause> chain =
                Chains.fromTheStart(upTo.apply(silence.untilNanos()), silence.fromNanos(), upTo);
        List<Cause> last = atItsEnd(load, silence);
        return Chains.addsStep(last, chain) ? Chains.inTurn(chain, last) : chain;
    }

    /**
     * A silence may outlast what began it: why its last second was one, if its witness was gone.
     */
    private List<Cause> atItsEnd(String load, Silences.Silence silence) {
        Silences.Silence end = new Silences.Silence(
                silence.untilNanos() - Reasons.TOLD_NANOS_MIN,
                silence.untilNanos(),
                silence.ranges());
        return witness(load, silence)
                .filter(first -> first.operation().doneAtNanos() < end.fromNanos())
                .flatMap(first -> witness(load, end))
                .map(last -> beforeAll(last, end))
                .orElse(List.of());
    }

    /**
     * No operation stands through a silence that outlasts its timeout. One that has seen less than
     * half of it may know why it began; why it lasted is asked of one that was under way in the
     * middle of the longer part that is left, and told if another step of the timeline did that.
     */
    private List<Cause> ofAll(OperationPath witness, Silences.Silence silence) {
        List<Cause> chain = beforeAll(witness, silence);
        if (2 * sharedNanos(witness, silence) >= silence.nanos()) {
            return chain;
        }
        RawSample seen = witness.operation();
        long middle =
                seen.dueAtNanos() - silence.fromNanos() > silence.untilNanos() - seen.doneAtNanos()
                        ? (silence.fromNanos() + seen.dueAtNanos()) / 2
                        : (seen.doneAtNanos() + silence.untilNanos()) / 2;
        List<Cause> other = witness(
                        seen.load(), new Silences.Silence(middle, middle + 1, silence.ranges()))
                .map(second -> beforeAll(second, silence))
                .orElse(List.of());
        if (!Chains.addsStep(other, chain)) {
            return chain;
        }
        return middle > seen.dueAtNanos()
                ? Chains.inTurn(chain, other)
                : Chains.inTurn(other, chain);
    }

    /** That operations wait for each other is what an outage is, and not why it is. */
    private List<Cause> beforeAll(OperationPath witness, Silences.Silence silence) {
        List<Cause> chain = reasons.within(witness, silence.fromNanos(), silence.untilNanos());
        if (chain.isEmpty() && !witness.error().isEmpty()) {
            Cause refused = new Cause(
                    Cause.Kind.REFUSAL,
                    witness.operation().doneAtNanos(),
                    "operations were refused: " + witness.error());
            return Chains.inTurn(
                    List.of(refused),
                    reasons.refusing(
                            witness.operation().load(), silence.fromNanos(), witness.error()));
        }
        boolean isBacklog = chain.size() > 1 && chain.get(0).kind() == Cause.Kind.BACKLOG;
        return isBacklog ? chain.subList(1, chain.size()) : chain;
    }

    /**
     * The operation whose answer ended a silence: what it had waited for is what all had to wait
     * for. Where no answer ended it, or one that had not waited for long, it is the one that was
     * under way for most of it.
     */
    private Optional<OperationPath> witness(String load, Silences.Silence silence) {
        List<OperationPath> present = paths.stream()
                .filter(path -> path.operation().load().equals(load)
                        && isAffected(path.operation(), silence)
                        && path.operation().dueAtNanos() < silence.untilNanos()
                        && path.operation().doneAtNanos() >= silence.fromNanos())
                .sorted(Comparator.comparingLong(path -> path.operation().dueAtNanos()))
                .toList();
        Optional<OperationPath> longest =
                present.stream().max(Comparator.comparingLong(path -> sharedNanos(path, silence)));
        return present.stream()
                .filter(path -> hasEnded(path, silence)
                        && sharedNanos(path, silence) >= sharedNanos(longest.get(), silence) / 2)
                .min(Comparator.comparingLong(path -> path.operation().doneAtNanos()))
                .or(() -> longest);
    }

    private static boolean isAffected(RawSample operation, Silences.Silence silence) {
        return silence.ranges().isEmpty()
                || silence.ranges().contains(operation.ranges().waitedOn());
    }

    private static boolean hasEnded(OperationPath path, Silences.Silence silence) {
        return path.operation().ending() == RawSample.Ending.OK
                && path.operation().doneAtNanos() >= silence.untilNanos();
    }

    private static long sharedNanos(OperationPath path, Silences.Silence silence) {
        return Math.min(path.operation().doneAtNanos(), silence.untilNanos())
                - Math.max(path.operation().dueAtNanos(), silence.fromNanos());
    }
}
