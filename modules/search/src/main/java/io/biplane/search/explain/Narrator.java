package io.biplane.search.explain;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.Durations;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.detail.RawSample;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Tells one variant's explanations in lines of text. */
public final class Narrator {
    /** More steps than this are told without the short ones. */
    private static final int STEPS_MAX = 20;
    /** Of a long way, steps below this share of it are added up. */
    private static final double SHORT_SHARE = 0.01;

    private static final long HALF_MILLISECOND_NANOS = 500_000L;

    private final VariantResult variant;
    private final List<String> lines = new ArrayList<>();

    public Narrator(VariantResult variant) {
        this.variant = variant;
    }

    /** Whether an instant lies behind a run's end, which is printed rounded to milliseconds. */
    public static boolean isBehind(long atNanos, long endNanos) {
        return atNanos > endNanos + HALF_MILLISECOND_NANOS;
    }

    /** What there is to say of an operation, of an instant, or of the whole run. */
    public List<String> tell(Optional<Integer> operation, OptionalLong instant) {
        boolean isUnknown = operation.isPresent()
                && variant.details().explanations().wanted().isEmpty();
        if (isUnknown) {
            return List.of("No operation that ended stands in line " + operation.get() + ".");
        }
        Answer answer = Answer.of(variant, operation, instant);
        instant.ifPresent(nanos -> lines.addAll(troubles(nanos, answer)));
        answer.outages().forEach(this::outage);
        if (operation.isEmpty() && instant.isEmpty()) {
            lines.addAll(new Account(variant).lostQuorums());
        }
        answer.operations().forEach(this::path);
        return List.copyOf(lines);
    }

    /** What was wrong with the cluster at an instant. */
    public List<String> troubles(long atNanos) {
        return troubles(atNanos, Answer.of(variant, Optional.empty(), OptionalLong.of(atNanos)));
    }

    private static List<String> troubles(long atNanos, Answer answer) {
        List<String> troubles = new ArrayList<>();
        troubles.add("At " + Durations.exact(atNanos) + ":");
        answer.troubles().forEach(trouble -> troubles.add("  " + trouble));
        if (answer.troubles().isEmpty()) {
            troubles.add("  every node is live, and every range has a leader and a leaseholder");
        }
        return troubles;
    }

    private void outage(Outage outage) {
        lines.add(new Account(variant).words(outage) + " (" + Durations.exact(outage.fromNanos())
                + " to " + Durations.exact(outage.untilNanos()) + ")");
        why(outage.chain());
    }

    private void why(List<Cause> chain) {
        if (!chain.isEmpty()) {
            lines.add("  " + Account.why(chain));
        }
    }

    // ------------------------------------------------------------------ operations

    private void path(Explained explained) {
        OperationPath path = explained.path();
        RawSample operation = path.operation();
        String which = explained.phase().isEmpty()
                ? ""
                : "slowest of " + operation.load() + " " + explained.phase() + ": ";
        lines.add(which + "a " + operation.operation() + " of " + path.client() + ", due at "
                + Durations.exact(operation.dueAtNanos()) + ", took "
                + length(operation.responseNanos())
                + ending(path) + (path.line() > 0 ? " (line " + path.line() + ")" : ""));
        steps(path);
        why(explained.chain());
    }

    private String ending(OperationPath path) {
        RawSample operation = path.operation();
        if (operation.ending() == RawSample.Ending.INFO && path.line() == 0) {
            return " and was never sent";
        }
        return switch (operation.ending()) {
            case OK -> "";
            case FAIL -> " and failed";
            case INFO -> {
                if (operation.doneAtNanos() >= variant.trace().endedAtNanos()) {
                    yield " and had no answer by the run's end";
                }
                // The history may know what became of one that its client has given up.
                yield path.error().isEmpty()
                        ? " and had no answer in time"
                        : ", with an unknown outcome";
            }
        };
    }

    private void steps(OperationPath path) {
        boolean isLong = path.steps().size() > STEPS_MAX;
        double shortNanos = isLong ? path.operation().responseNanos() * SHORT_SHARE : 0;
        int left = 0;
        long leftNanos = 0;
        for (OperationPath.Step step : path.steps()) {
            if (step.nanos() < shortNanos) {
                left++;
                leftNanos += step.nanos();
                continue;
            }
            lines.add(String.format(
                    Locale.ROOT,
                    "  %9s  %9s  %-10s %s",
                    "+" + length(step.fromNanos() - path.operation().dueAtNanos()),
                    length(step.nanos()),
                    step.host(),
                    words(step)));
        }
        if (left > 0) {
            lines.add("  and " + left + " shorter steps, together " + length(leftNanos));
        }
    }

    private static String words(OperationPath.Step step) {
        return (step.isOwn() ? "" : "(earlier operation) ")
                + step.words()
                + holders(step.holders());
    }

    /** Who had the latch, and what for longest. */
    private static String holders(List<OperationPath.Holder> holders) {
        if (holders.isEmpty()) {
            return "";
        }
        OperationPath.Holder first = holders.get(0);
        for (OperationPath.Holder holder : holders) {
            first = holder.nanos() > first.nanos() ? holder : first;
        }
        OperationPath.Step longest = first.longest();
        return ", held by " + first.client()
                + (holders.size() == 1 ? "" : " longest, and " + (holders.size() - 1) + " more")
                + ": " + longest.words();
    }

    private static String length(long nanos) {
        return nanos >= 1_000_000_000L
                ? String.format(Locale.ROOT, "%.2f s", nanos / 1e9)
                : String.format(Locale.ROOT, "%.2f ms", nanos / 1e6);
    }
}
