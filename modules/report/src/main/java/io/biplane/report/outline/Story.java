package io.biplane.report.outline;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.observe.RunRecorder;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.result.Phase;
import io.biplane.testbed.result.Series;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What happened in a run, in sentences in order of time: what the timeline did, what the cluster
 * lost and found again, what the clients felt. Only what stands out is told; everything is in the
 * pictures.
 */
public final class Story {
    /**
     * Time without a holder that is worth a sentence. Our choice: ten times what a planned move
     * takes.
     */
    private static final long GAP_NANOS_MIN = 50_000_000L;
    /** Gaps that begin this close together have one cause and are told as one. */
    private static final long TOGETHER_NANOS = 100_000_000L;
    /**
     * Counts around a step are told when they fall into its window and this long after it, unless
     * another step begins before. Our choice: a server that has failed is back after half a second,
     * and its caches are cold then.
     */
    private static final long AFTER_STEP_NANOS = 1_000_000_000L;

    /** Fewer costly events than this happen in any second and explain nothing. Our choice. */
    private static final long COUNTS_MIN = 3;
    /** Answers that take longer are slow for any database. Our choice. */
    private static final long SLOW_NANOS = 50_000_000L;
    /** Operations due this close to a step count as near it. */
    private static final long BEFORE_STEP_NANOS = 200_000_000L;
    /** From this factor over the usual on, an answer is worth a sentence. Our choice. */
    private static final double FELT_FACTOR = 1.5;

    private final VariantResult variant;
    /** Those to which something may be put down. */
    private final List<FaultWindow> steps;

    private final List<Line> lines = new ArrayList<>();
    /** By load; empty names where there is one cluster. */
    private final Map<String, String> clusters = new TreeMap<>();
    /** Answers that a step's sentence names. */
    private final List<RawSample> told = new ArrayList<>();

    /** Whose sentence it is. */
    public enum Voice {
        TIMELINE("timeline"),
        CLUSTER("cluster"),
        CLIENT("clients"),
        CHECK("failed");

        private final String word;

        Voice(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    /** One sentence, with the instant it begins at. */
    public record Line(long atNanos, Voice voice, String text) {}

    private Story(VariantResult variant) {
        this.variant = variant;
        this.steps = variant.changingSteps();
        variant.traffic()
                .operations()
                .forEach(total ->
                        clusters.put(total.load(), SimClusters.nameIn(total.virtualCluster())));
    }

    public static List<Line> of(VariantResult variant) {
        Story story = new Story(variant);
        story.steps();
        story.gaps(Lane.Kind.LEASE, "leaseholder");
        story.gaps(Lane.Kind.LEADER, "Raft leader");
        story.lines.addAll(LostQuorums.of(variant));
        story.selfEnded();
        story.descriptorLeases();
        story.clients();
        story.failures();
        story.lines.sort(Comparator.comparingLong(Line::atNanos).thenComparing(Line::voice));
        return List.copyOf(story.lines);
    }

    private void say(long atNanos, Voice voice, String text) {
        lines.add(new Line(atNanos, voice, text));
    }

    /** What a step demanded of itself stands beside that step. */
    private void failures() {
        new Account(variant)
                .failures().stream()
                        .filter(one -> one.check()
                                .filter(check -> check.name().startsWith("step "))
                                .isEmpty())
                        .forEach(one -> say(
                                one.atNanos().orElse(variant.trace().endedAtNanos()),
                                Voice.CHECK,
                                one.name() + ": " + one.seen()));
    }

    private void steps() {
        int next = 0;
        for (FaultWindow step : variant.course().faults()) {
            say(
                    step.fromNanos(),
                    Voice.TIMELINE,
                    step.label() + (step.lasting() ? lasted(step) : ""));
            demands(step);
            missed(step);
            if (next == steps.size() || !steps.get(next).equals(step)) {
                continue;
            }
            felt(step);
            String counts = isAlone(next++) ? counts(step) : "";
            if (!counts.isEmpty()) {
                say(step.fromNanos(), Voice.CLUSTER, "meanwhile: " + counts);
            }
        }
    }

    /** A fault that ends processes is over when they serve again, long after they are started. */
    private String lasted(FaultWindow step) {
        Optional<String> whole = step.untilNanos().isPresent()
                ? Optional.of(Durations.length(endOf(step) - step.fromNanos()))
                : Optional.empty();
        if (step.healedNanos().isEmpty()) {
            return whole.map(length -> ", lasted " + length).orElse(", lasted to the run's end");
        }
        return ", healed after "
                + Durations.length(step.healedNanos().getAsLong() - step.fromNanos())
                + whole.map(length ->
                                "; its nodes served again " + length + " after the fault began")
                        .orElse("; a node was still down at the run's end");
    }

    /**
     * Whether no other step lasts at the same time: counts could be anybody's. Of steps that are
     * done at once and together the last speaks for all.
     */
    private boolean isAlone(int place) {
        FaultWindow step = steps.get(place);
        boolean isFollowed = steps.subList(place + 1, steps.size()).stream()
                .anyMatch(other -> other.fromNanos() == step.fromNanos());
        return !isFollowed
                && steps.stream()
                        .noneMatch(other -> other != step
                                && other.fromNanos() < endOf(step)
                                && endOf(other) > step.fromNanos());
    }

    /** What a step demanded of itself: that it be refused, or give certain rows. */
    private void demands(FaultWindow step) {
        variant.findings().checks().stream()
                .filter(check -> check.kind() == CheckResult.Kind.STEP
                        && check.name().equals("step " + step.step()))
                .forEach(check -> say(
                        check.atNanos().orElse(step.fromNanos()),
                        Voice.CLUSTER,
                        judged(check) + check.detail()));
    }

    private static String judged(CheckResult demand) {
        if (demand.outcome() != Outcome.HELD) {
            return "unexpected: ";
        }
        return demand.detail().endsWith("as expected") ? "" : "as expected: ";
    }

    /** What of a step did not happen as written. */
    private void missed(FaultWindow step) {
        variant.findings().steps().stream()
                .filter(outcome -> !outcome.isAsWritten() && outcome.step().equals(step.step()))
                .forEach(outcome -> say(
                        step.fromNanos(),
                        Voice.TIMELINE,
                        "not as written, " + outcome.ending().words() + ": " + outcome.detail()));
    }

    /** The slowest answer near a step, against what was usual before all steps. */
    private void felt(FaultWindow step) {
        Optional<Phase> before = variant.traffic().usual();
        if (before.isEmpty()) {
            return;
        }
        long from = step.fromNanos() - BEFORE_STEP_NANOS;
        long until = endOf(step) + BEFORE_STEP_NANOS;
        Optional<RawSample> worst = Optional.empty();
        double worstFactor = FELT_FACTOR;
        long usualNanos = 0;
        for (RawSample sample : variant.details().operations()) {
            if (sample.ending() != RawSample.Ending.OK
                    || sample.dueAtNanos() < from
                    || sample.dueAtNanos() > until
                    || !mayHaveMet(sample, step)) {
                continue;
            }
            long usual = before.get().operations().stream()
                    .filter(total -> total.load().equals(sample.load())
                            && total.operation().equals(sample.operation()))
                    .mapToLong(total -> total.response().p99Nanos())
                    .findFirst()
                    .orElse(0);
            if (usual > 0
                    && (double) sample.responseNanos() / usual > worstFactor
                    && !isOfLaterStep(sample, step)) {
                worstFactor = (double) sample.responseNanos() / usual;
                worst = Optional.of(sample);
                usualNanos = usual;
            }
        }
        String usually = Durations.length(usualNanos);
        if (worst.isEmpty() || told.contains(worst.get())) {
            return;
        }
        told.add(worst.get());
        worst.ifPresent(sample -> say(
                step.fromNanos(),
                Voice.CLIENT,
                sample.load() + ": up to " + Durations.length(sample.responseNanos()) + " for a "
                        + sample.operation() + " (p99 before: " + usually
                        + ")"));
    }

    /** What is felt while several steps last is told of the last one that began. */
    private boolean isOfLaterStep(RawSample sample, FaultWindow step) {
        return steps.stream()
                .anyMatch(other -> other.fromNanos() > step.fromNanos()
                        && sample.dueAtNanos() >= other.fromNanos() - BEFORE_STEP_NANOS
                        && sample.dueAtNanos() <= endOf(other) + BEFORE_STEP_NANOS
                        && mayHaveMet(sample, other));
    }

    /** Not if it was over before the step, nor if all its machines are of other clusters. */
    private boolean mayHaveMet(RawSample sample, FaultWindow step) {
        String own = clusters.getOrDefault(sample.load(), "");
        return sample.doneAtNanos() > step.fromNanos()
                && (own.isEmpty()
                        || step.machines().isEmpty()
                        || step.machines().stream()
                                .map(SimClusters::nameIn)
                                .anyMatch(cluster -> cluster.isEmpty() || cluster.equals(own)));
    }

    private long endOf(FaultWindow step) {
        return step.lasting()
                ? step.untilNanos().orElse(variant.trace().endedAtNanos())
                : step.fromNanos();
    }

    /** What cost time while a step lasted, and just after. */
    private String counts(FaultWindow step) {
        long until = Math.min(endOf(step) + AFTER_STEP_NANOS, nextAfter(step));
        List<String> words = new ArrayList<>();
        long all = 0;
        for (Series series : variant.course().series()) {
            long count = series.points().stream()
                    .filter(point -> isOf(step, until, series, point))
                    .mapToLong(Series.Point::count)
                    .sum();
            all += count;
            if (count > 0) {
                String title = uncapitalized(series.title());
                words.add(count + " " + (count == 1 ? singular(title) : title)
                        + (series.cluster().isEmpty() ? "" : " in " + series.cluster()));
            }
        }
        return all < COUNTS_MIN ? "" : String.join(", ", words);
    }

    /** Of steps that share a point's interval the earlier has it: a drain moves leases last. */
    private boolean isOf(FaultWindow step, long untilNanos, Series series, Series.Point point) {
        long fromNanos = point.atNanos() - series.bucketNanos();
        return point.atNanos() > step.fromNanos()
                && (point.atNanos() <= untilNanos || step.lasting() && fromNanos < endOf(step))
                && (fromNanos >= step.fromNanos()
                        || steps.stream()
                                .noneMatch(other -> other.fromNanos() < step.fromNanos()
                                        && other.lasting()
                                        && fromNanos < endOf(other)));
    }

    private long nextAfter(FaultWindow step) {
        return steps.stream()
                .mapToLong(FaultWindow::fromNanos)
                .filter(from -> from >= endOf(step) && from > step.fromNanos())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** As within a sentence; {@code CPU} stays. */
    private static String uncapitalized(String words) {
        boolean isAbbreviation = words.length() > 1 && Character.isUpperCase(words.charAt(1));
        return isAbbreviation
                ? words
                : words.substring(0, 1).toLowerCase(Locale.ROOT) + words.substring(1);
    }

    private static String singular(String words) {
        if (words.endsWith("ies")) {
            return words.substring(0, words.length() - 3) + "y";
        }
        return words.endsWith("s") ? words.substring(0, words.length() - 1) : words;
    }

    /** Nodes that ended themselves, and until when they stay down. */
    private void selfEnded() {
        for (Lane lane : variant.course().lanes()) {
            if (lane.kind() != Lane.Kind.NODE) {
                continue;
            }
            for (Lane.Segment segment : lane.segments()) {
                if (segment.detail().startsWith(RunRecorder.SELF_ENDED)) {
                    boolean isBack = segment.untilNanos() < variant.trace().endedAtNanos();
                    say(
                            segment.fromNanos(),
                            Voice.CLUSTER,
                            lane.subject() + " shuts itself down ("
                                    + segment.detail().substring(RunRecorder.SELF_ENDED.length())
                                    + ") and stays down "
                                    + (isBack
                                            ? "until it is started again at "
                                                    + Durations.exact(segment.untilNanos())
                                            : "to the end of the run"));
                }
            }
        }
    }

    /** Also a step's statement waits so, of which no client tells. */
    private void descriptorLeases() {
        variant.course().lanes().stream()
                .filter(lane -> lane.kind() == Lane.Kind.DESCRIPTOR_LEASE)
                .forEach(lane -> lane.segments()
                        .forEach(wait -> say(
                                wait.fromNanos(),
                                Voice.CLUSTER,
                                "schema changes wait for the descriptor lease of " + lane.subject()
                                        + ", " + until(wait))));
    }

    private String until(Lane.Segment wait) {
        String at = Durations.exact(wait.untilNanos());
        if (!wait.detail().isEmpty()) {
            return "until " + at + ": it " + wait.detail();
        }
        return wait.untilNanos() < variant.trace().endedAtNanos()
                ? "until " + at + ": their own node is down"
                : "to the end of the run";
    }

    /** A stretch in which nobody had something, and who had it then. */
    private record Gap(String subject, long fromNanos, long untilNanos, String next) {
        long nanos() {
            return untilNanos - fromNanos;
        }
    }

    private void gaps(Lane.Kind kind, String role) {
        List<Gap> gaps = new ArrayList<>();
        for (Lane lane : variant.course().lanes()) {
            if (lane.kind() == kind) {
                gaps.addAll(gaps(lane));
            }
        }
        gaps.sort(Comparator.comparingLong(Gap::fromNanos)
                .thenComparing(Comparator.comparingLong(Gap::nanos).reversed()));
        for (int i = 0; i < gaps.size(); ) {
            int end = i + 1;
            while (end < gaps.size()
                    && gaps.get(end).fromNanos() - gaps.get(i).fromNanos() < TOGETHER_NANOS) {
                end++;
            }
            tell(gaps.subList(i, end), role);
            i = end;
        }
    }

    private List<Gap> gaps(Lane lane) {
        List<Gap> gaps = new ArrayList<>();
        long reached = -1;
        for (Lane.Segment segment : lane.segments()) {
            if (reached >= 0 && segment.fromNanos() - reached >= GAP_NANOS_MIN) {
                gaps.add(new Gap(lane.subject(), reached, segment.fromNanos(), segment.value()));
            }
            reached = segment.untilNanos();
        }
        if (reached >= 0 && variant.trace().endedAtNanos() - reached >= GAP_NANOS_MIN) {
            gaps.add(new Gap(lane.subject(), reached, variant.trace().endedAtNanos(), ""));
        }
        return gaps;
    }

    /** Names the range that matters most to clients; a system range may be unserved for longer. */
    private void tell(List<Gap> together, String role) {
        Gap named = together.stream()
                .max(Comparator.comparing(this::isAwaited)
                        .thenComparing(this::isOfLoad)
                        .thenComparingLong(Gap::nanos))
                .orElseThrow();
        String who = named.next().isEmpty()
                ? ", to the end of the run"
                : ", until " + named.next() + " took over at "
                        + Durations.exact(named.untilNanos());
        int count = together.size() - 1;
        String others = together.stream()
                .filter(gap -> !gap.equals(named))
                .max(Comparator.comparingLong(Gap::nanos))
                .map(gap -> count == 1
                        ? "; the range " + gap.subject() + " had none for "
                                + Durations.length(gap.nanos())
                        : "; " + count + " other ranges had none for up to "
                                + Durations.length(gap.nanos()))
                .orElse("");
        say(
                named.fromNanos(),
                Voice.CLUSTER,
                named.subject() + " had no " + role + " for " + Durations.length(named.nanos())
                        + who + others);
    }

    private boolean isAwaited(Gap gap) {
        return variant.details().explanations().outages().stream()
                .anyMatch(outage -> outage.fromNanos() < gap.untilNanos()
                        && outage.untilNanos() > gap.fromNanos()
                        && OutageParts.names(outage, gap.subject()));
    }

    /** Whether it is a range of a table, such as {@code main.kv/1}, beside a load. */
    private boolean isOfLoad(Gap gap) {
        return gap.subject().contains("/")
                && variant.traffic().operations().stream()
                        .anyMatch(total -> gap.subject().startsWith(total.virtualCluster() + "."));
    }

    private void clients() {
        Account account = new Account(variant);
        account.outages()
                .forEach(outage ->
                        say(begin(variant, outage), Voice.CLIENT, account.explained(outage)));
        Map<String, List<RawSample>> byLoad = new TreeMap<>();
        for (RawSample sample : variant.details().operations()) {
            byLoad.computeIfAbsent(sample.load(), load -> new ArrayList<>()).add(sample);
        }
        byLoad.forEach((load, samples) -> {
            samples.stream()
                    .filter(sample -> sample.ending() == RawSample.Ending.OK)
                    .max(Comparator.comparingLong(RawSample::responseNanos))
                    .filter(slowest -> slowest.responseNanos() >= SLOW_NANOS)
                    .filter(slowest -> !told.contains(slowest))
                    .ifPresent(slowest -> say(
                            slowest.dueAtNanos(),
                            Voice.CLIENT,
                            load + ": the slowest successful operation, a " + slowest.operation()
                                    + ", took " + Durations.length(slowest.responseNanos())));
            errors(load, samples);
        });
    }

    /**
     * A silence begins with the last answer; the step that caused it comes a moment later, and is
     * told first.
     */
    public static long begin(VariantResult variant, Outage outage) {
        return variant.changingSteps().stream()
                .mapToLong(FaultWindow::fromNanos)
                .filter(at ->
                        at >= outage.fromNanos() && at - outage.fromNanos() < BEFORE_STEP_NANOS)
                .findFirst()
                .orElse(outage.fromNanos());
    }

    private void errors(String load, List<RawSample> samples) {
        List<RawSample> errors = samples.stream()
                .filter(sample -> sample.ending() != RawSample.Ending.OK)
                .sorted(Comparator.comparingLong(RawSample::doneAtNanos))
                .toList();
        if (!errors.isEmpty()) {
            long unknown = errors.stream()
                    .filter(sample -> sample.outcome() == RawSample.Ending.INFO)
                    .count();
            RawSample first = errors.get(0);
            RawSample last = errors.get(errors.size() - 1);
            say(
                    Math.min(first.doneAtNanos(), variant.trace().endedAtNanos()),
                    Voice.CLIENT,
                    load + ": " + errors.size()
                            + (errors.size() == 1 ? " error (" : " errors (") + unknown
                            + " with an unknown outcome), the last "
                            + (last.doneAtNanos() > variant.trace().endedAtNanos()
                                    ? "still unanswered at the run's end"
                                    : "at " + Durations.exact(last.doneAtNanos())));
        }
    }
}
