package io.biplane.testbed.strike;

import io.biplane.testbed.strike.ExpectedRows.Difference;
import io.biplane.testbed.strike.Observation.Hit;
import io.biplane.testbed.tap.LoggedStatement;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the run of one point with the references. The first rule that matches counts. */
final class Judgement {
    private static final String UNIQUE_VIOLATION = "23505";
    private static final String IN_FAILED_TRANSACTION = "25P02";

    // Our choices: a finding fits on a screen.
    private static final int REPETITIONS_MAX = 3;
    private static final int ROWS_MAX = 8;

    private final Baseline baseline;
    private final Point point;
    private final Observation run;
    private final Hit hit;
    private final TestEnding ending;
    private final List<Difference> differences;

    /** The struck transaction as the first reference has it, which is whole. */
    private final Transaction original;

    private final List<Transaction> repetitions;

    Judgement(Baseline baseline, Point point, Observation run, Hit hit, TestEnding ending) {
        this.baseline = baseline;
        this.point = point;
        this.run = run;
        this.hit = hit;
        this.ending = ending;
        this.differences = baseline.differences(run);
        this.original = point.chance().transaction();
        List<Transaction> exact = repetitions((one, other) ->
                one.statement().valuesHash() == other.statement().valuesHash());
        this.repetitions = exact.isEmpty() ? repetitions((_, _) -> true) : exact;
    }

    Outcome outcome() {
        boolean hasPassed = ending.kind() == TestEnding.Kind.PASSED;
        boolean hasFailed = ending.kind() == TestEnding.Kind.FAILED;
        boolean isEqual = differences.isEmpty();
        long commits = commits(run);
        LongSummaryStatistics usual = baseline.range(this::commits);
        if (commits > usual.getMax() && differences.stream().anyMatch(this::mayComeFromSite)) {
            return of(Verdict.APPLIED_TWICE, tables() + ", and " + test());
        }
        if (hasPassed && !isEqual && commits < usual.getMin()) {
            return of(
                    Verdict.LOST_SILENTLY,
                    tables() + ", and " + test() + " (or hides it, such as by ignoring a status)");
        }
        Optional<Sent> collision = collision().filter(_ -> hasFailed);
        if (collision.isPresent()) {
            return of(
                    Verdict.RETRY_COLLIDES,
                    "it got " + UNIQUE_VIOLATION + ", and " + test(),
                    collision.get());
        }
        Optional<Sent> inside = retryInside();
        if (inside.isPresent()) {
            return of(
                    Verdict.RETRIED_INSIDE,
                    "a statement was sent again without a rollback, and got "
                            + IN_FAILED_TRANSACTION,
                    inside.get());
        }
        if (hasFailed && isEqual && repetitions.stream().anyMatch(Transaction::hasSucceeded)) {
            return of(Verdict.OTHER_EFFECT, "it committed and the tables are equal, but " + test());
        }
        if (ending.kind() == TestEnding.Kind.HUNG) {
            return of(Verdict.HANGS, "the test ends only without the fault");
        }
        if (leavesOpen()) {
            return of(Verdict.LEFT_OPEN, "it was neither committed nor rolled back");
        }
        if (hasFailed && repetitions.isEmpty()) {
            return point.strike().isRetryable()
                    ? of(Verdict.NOT_RETRIED, "the test failed after 40001, which is safe to retry")
                    : of(Verdict.REPORTED, "nothing was repeated, and " + test());
        }
        if (hasPassed && differences.stream().anyMatch(this::isWrittenMoreOften)) {
            return of(Verdict.APPLIED_TWICE, tables() + ", and " + test());
        }
        if (hasPassed && isEqual) {
            return of(Verdict.RECOVERED, "the test passed, and the tables are equal");
        }
        return of(
                Verdict.UNCLEAR, (isEqual ? "the tables are equal" : tables()) + ", and " + test());
    }

    private long commits(Observation observed) {
        Set<String> writes = original.writes();
        return observed.transactions.stream()
                .filter(one -> !one.tables().isEmpty() && one.writes().equals(writes))
                .count();
    }

    /**
     * Rows that came and went count only against a site that puts them there, as into an outbox.
     * Those of a lock table just show that there was another attempt.
     */
    private boolean mayComeFromSite(Difference difference) {
        return !difference.from().isOfDeleted()
                || original.writes().stream()
                        .map(shape -> shape.toLowerCase(Locale.ROOT))
                        .anyMatch(shape -> !shape.startsWith("delete ")
                                && shape.contains(difference.from().tableName()));
    }

    /**
     * Whether the application's usual transactions on a table have committed more often. They are
     * known by their first statement, since a repetition may find its own row and update it instead
     * of inserting it. They need not be the struck one, since a retry may span several.
     */
    private boolean isWrittenMoreOften(Difference difference) {
        String table = difference.from().tableName();
        Set<String> usual =
                openings(baseline.first(), table).collect(Collectors.toCollection(TreeSet::new));
        ToLongFunction<Observation> commits =
                observed -> openings(observed, table).filter(usual::contains).count();
        return !difference.from().isOfDeleted()
                && commits.applyAsLong(run) > baseline.range(commits).getMax();
    }

    /** The shape of the first statement of each transaction that has committed to a table. */
    private static Stream<String> openings(Observation observed, String table) {
        return observed.transactions.stream()
                .filter(one -> one.isOfSite() && one.tables().contains(table))
                .map(one -> one.statements().getFirst().shape());
    }

    /**
     * The transactions that send the struck one's first statement or one of its writes again. The
     * test's next call may send the same, so the run must have more of them than the references.
     *
     * @param isSame what two statements of one shape must have in common besides
     */
    private List<Transaction> repetitions(BiPredicate<Sent, Sent> isSame) {
        List<Sent> repeated = new ArrayList<>();
        for (Sent struck : hit.transaction().distinct()) {
            boolean isTelling = struck.statement().isWrite()
                    || struck == hit.transaction().statements().getFirst();
            if (isTelling && struck.order() < hit.order()) {
                Sent usual = original.distinct().stream()
                        .filter(one -> one.shape().equals(struck.shape()))
                        .findFirst()
                        .orElse(struck);
                if (count(run, like(struck, isSame))
                        > baseline.range(one -> count(one, like(usual, isSame))).getMax()) {
                    repeated.add(struck);
                }
            }
        }
        return run.transactions.stream()
                .filter(one -> afterFault(one).stream()
                        .anyMatch(sent -> repeated.stream().anyMatch(like(sent, isSame))))
                .toList();
    }

    private static Predicate<Sent> like(Sent one, BiPredicate<Sent, Sent> isSame) {
        return other -> one.shape().equals(other.shape()) && isSame.test(one, other);
    }

    private static long count(Observation observed, Predicate<Sent> which) {
        return observed.statements().filter(which).count();
    }

    private List<Sent> afterFault(Transaction transaction) {
        return transaction.statements().stream()
                .filter(sent -> sent.order() >= hit.order())
                .toList();
    }

    /** A write of the site that began after the fault and got 23505, beyond the references'. */
    private Optional<Sent> collision() {
        Predicate<Sent> collides = sent ->
                original.has(sent.shape()) && sent.statement().sqlState().equals(UNIQUE_VIOLATION);
        return count(run, collides)
                        > baseline.range(one -> count(one, collides)).getMax()
                ? run.statements()
                        .filter(collides.and(sent -> sent.order() >= hit.order()))
                        .findFirst()
                : Optional.empty();
    }

    private Optional<Sent> retryInside() {
        Set<String> seen = new TreeSet<>();
        for (Sent sent : hit.transaction().statements()) {
            if (!seen.add(sent.shape())
                    && sent.order() >= hit.order()
                    && sent.statement().sqlState().equals(IN_FAILED_TRANSACTION)) {
                return Optional.of(sent);
            }
        }
        return Optional.empty();
    }

    private boolean leavesOpen() {
        return run.leftOpen.size() > baseline.range(one -> one.leftOpen.size()).getMax();
    }

    private String tables() {
        return differences.stream()
                .map(one -> one.summary(one == differences.getFirst()))
                .collect(Collectors.joining(", "));
    }

    private String test() {
        return switch (ending.kind()) {
            case PASSED -> "the test saw no error";
            case FAILED -> "the test failed";
            case HUNG -> "the test did not end";
        };
    }

    private Outcome of(Verdict verdict, String reason) {
        List<String> next = repetitions.stream()
                .limit(REPETITIONS_MAX)
                .map(one -> at(
                        afterFault(one).getFirst().statement().sentNanos(),
                        "sent again on connection " + one.connection() + ", and " + end(one)))
                .collect(Collectors.toList());
        if (repetitions.size() > REPETITIONS_MAX) {
            next.add("… and " + (repetitions.size() - REPETITIONS_MAX) + " more");
        }
        return of(verdict, reason, next.isEmpty() ? List.of("nothing was sent again") : next);
    }

    private Outcome of(Verdict verdict, String reason, Sent refused) {
        LoggedStatement statement = refused.statement();
        return of(
                verdict,
                reason,
                List.of(at(
                        statement.sentNanos(),
                        "sent again, and got " + statement.sqlState() + ": "
                                + statement.briefSql())));
    }

    /** @param next what the application did after the fault */
    private Outcome of(Verdict verdict, String reason, List<String> next) {
        List<String> story = new ArrayList<>();
        story.add(at(hit.atNanos(), point.strike().summary()));
        story.addAll(next);
        if (leavesOpen()) {
            Transaction open = run.leftOpen.getLast();
            story.add(at(
                    open.last().sentNanos(),
                    "last statement of the open transaction on connection " + open.connection()
                            + ": " + open.last().briefSql()));
        }
        List<String> rows = differences.stream().flatMap(Difference::lines).toList();
        rows.stream().limit(ROWS_MAX).forEach(story::add);
        if (rows.size() > ROWS_MAX) {
            story.add("… and " + Counted.of(rows.size() - ROWS_MAX, "more row"));
        }
        if (!ending.detail().isEmpty()) {
            story.add("the test: " + ending.detail());
        }
        return new Outcome(point, verdict, reason, List.copyOf(story));
    }

    private String end(Transaction repetition) {
        if (repetition.hasSucceeded()) {
            return repetition.tables().isEmpty() ? "changed no row" : "committed";
        }
        return afterFault(repetition).stream()
                .map(sent -> sent.statement().sqlState())
                .filter(code -> !code.isEmpty())
                .findFirst()
                .map(code -> "got " + code)
                .orElse("did not commit");
    }

    private static String at(long nanos, String event) {
        return String.format(Locale.ROOT, "%.3fs  %s", nanos / 1e9, event);
    }
}
