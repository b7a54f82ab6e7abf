package io.biplane.testbed.verdict.records;

import io.biplane.checker.history.Nil;
import io.biplane.checker.history.Operation;
import io.biplane.checker.history.Operation.Span;
import io.biplane.checker.linear.Limits;
import io.biplane.checker.linear.LinearizabilityChecker;
import io.biplane.checker.verdict.Anomaly;
import io.biplane.checker.verdict.Validity;
import io.biplane.checker.verdict.Verdict;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.FirstViolation;
import io.biplane.testbed.workload.RecordsWorkload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Whether a records load's rows were consistent: each row could have had its changes and reads one
 * after another in real time, an insert never replaced a row, a scan gave the rows of its stretch
 * and no others, in the order that it asked for, and the secondary index agreed with the table.
 *
 * <p>A replacement of the table can excuse a missing row. A history is therefore checked twice. It
 * fails if it is inconsistent even though unknown replacements, and the changes that overlapped any
 * replacement, may take effect at any later time. It passes if it is consistent without such late
 * effects. Otherwise the verdict is inconclusive.
 */
public final class RecordsCheck {
    private static final List<String> READS = List.of("read", "scan", "read-final");

    /** A second or two of one core. Our choice: a swarm judges a history for each seed. */
    private static final Limits LIMITS = new Limits(200_000_000L, 256L << 20);

    /** Operations of a witness that a finding spells out. */
    private static final int SPELLED_MAX = 6;

    /**
     * Judged at a time; each read of all rows makes one for each row. Our choice: some hundred
     * megabytes.
     */
    private static final int OPERATIONS_MAX = 1_000_000;

    /** Rows are independent, so more are judged in parts: so many at most. Our choice: minutes. */
    private static final int PARTS_MAX = 64;

    /** So many replacements without an answer are no bad luck with a fault. Our choice. */
    private static final int UNANSWERED_MIN = 5;

    /** Those that anybody has tried to write; any other row is wrong by itself. */
    private final TreeSet<Long> keys = new TreeSet<>();

    /** Those of them whose operations are judged now. */
    private final TreeSet<Long> part;

    /** Where in the history each row was first given to a write that may have happened. */
    private final Map<String, Long> written = new TreeMap<>();
    /** When the table was being replaced. */
    private final List<Span> replacements = new ArrayList<>();

    private final List<Operation> operations = new ArrayList<>();
    /** By the place of an invocation in the history. */
    private final Map<Long, HistoryEvent> invocations = new TreeMap<>();

    /** Where the first replacement began that {@link #mayGoOn}. */
    private final long mayLackTableFrom;

    /** Whether a change that overlapped a replacement may take effect after it was acknowledged. */
    private final boolean allowsLateEffects;

    private long reads;
    private long passedOver;

    private RecordsCheck(
            List<Asked> all, List<Long> known, List<Long> judged, boolean allowsLateEffects) {
        this.allowsLateEffects = allowsLateEffects;
        for (Asked asked : all) {
            boolean writes = !READS.contains(asked.f());
            if (writes && asked.begin().value() instanceof List<?> given && given.size() > 1) {
                keys.add((Long) given.get(0));
                written.putIfAbsent(
                        given.get(0) + " " + given.get(given.size() - 1),
                        asked.span().invokeIndex());
            }
        }
        mayLackTableFrom = all.stream()
                .filter(RecordsCheck::mayGoOn)
                .mapToLong(change -> change.span().invokeIndex())
                .min()
                .orElse(Span.NEVER);
        keys.retainAll(new TreeSet<>(known));
        part = new TreeSet<>(judged);
        part.retainAll(keys);
        all.stream()
                .filter(RecordsCheck::replacesTable)
                .forEach(change -> replacements.add(settled(change, all)));
    }

    /**
     * Judges a history.
     *
     * @param keys all that rows can have, in order
     */
    public static Finding check(List<HistoryEvent> history, List<Long> keys) {
        return check(history, keys, OPERATIONS_MAX);
    }

    static Finding check(List<HistoryEvent> history, List<Long> keys, int operationsMax) {
        Finding lenient = FirstViolation.in(
                history,
                events -> new Parts(Asked.of(events), keys, operationsMax, true).judge(keys, 1));
        List<Asked> all = Asked.of(history);
        if (lenient.outcome() != Outcome.HELD
                || all.stream().noneMatch(RecordsCheck::replacesTable)) {
            return lenient;
        }
        Finding strict =
                new Parts(withoutLateReplacements(all), keys, operationsMax, false).judge(keys, 1);
        return switch (strict.outcome()) {
            case HELD -> lenient;
            case UNKNOWN -> strict;
            case BROKEN ->
                Finding.unknown(
                        "cannot tell a lost row from a replaced table: the history is"
                                + " consistent only if a replacement, or a change during one, took effect late or unacknowledged");
        };
    }

    /** Assumes that an unknown replacement ended with the next acknowledged one, or never began. */
    private static List<Asked> withoutLateReplacements(List<Asked> all) {
        return all.stream()
                .filter(asked ->
                        !replacesTable(asked) || settled(asked, all).returnIndex() != Span.NEVER)
                .map(asked -> mayGoOn(asked) ? asked.withValue("table") : asked)
                .toList();
    }

    /** Halves the rows until the operations of each part are few enough. */
    private record Parts(
            List<Asked> all, List<Long> keys, int operationsMax, boolean allowsLateEffects) {
        /** @param parts of how many such parts this is one */
        Finding judge(List<Long> part, int parts) {
            Optional<Finding> whole =
                    new RecordsCheck(all, keys, part, allowsLateEffects).judge(all, operationsMax);
            if (whole.isPresent() || parts >= PARTS_MAX || part.size() < 2) {
                return whole.orElseGet(() -> Finding.unknown(
                        "its reads have seen too many rows; take fewer rows, or a shorter run"));
            }
            Finding first = judge(part.subList(0, part.size() / 2), 2 * parts);
            if (first.outcome() == Outcome.BROKEN) {
                return first;
            }
            Finding second = judge(part.subList(part.size() / 2, part.size()), 2 * parts);
            return second.outcome() == Outcome.HELD ? first : second;
        }
    }

    /** Empty when there are too many operations. */
    private Optional<Finding> judge(List<Asked> all, int operationsMax) {
        for (Asked asked : all) {
            if (operations.size() > operationsMax) {
                return Optional.empty();
            }
            Optional<String> problem = take(asked);
            if (problem.isPresent()) {
                return Optional.of(Finding.broken(problem.get(), asked.span().returnedAtNanos())
                        .shownBy(List.of(asked.begin())));
            }
        }
        Finding found = inOrder();
        List<Asked> changes = all.stream().filter(RecordsCheck::replacesTable).toList();
        boolean isBlind = changes.size() >= UNANSWERED_MIN
                && changes.stream().noneMatch(Asked::isOk)
                && passedOver > reads;
        return Optional.of(
                found.outcome() == Outcome.HELD && isBlind
                        ? Finding.unknown(
                                "none of " + changes.size()
                                        + " replacements of the table was acknowledged, and most reads may have met one")
                        : found);
    }

    /** A {@code DROP} of its own that nobody has heard of again may take the table at any time. */
    private static boolean mayGoOn(Asked asked) {
        return !asked.isOk() && asked.value().equals(RecordsWorkload.STEP_BY_STEP);
    }

    private static boolean replacesTable(Asked asked) {
        return asked.f().equals("ddl") && (asked.value().equals("table") || mayGoOn(asked));
    }

    /**
     * From when to when a replacement may have been under way. One of unknown outcome is over when
     * one is that began after its client gave up: both have read and written the table's name, so
     * that it could not take effect any more.
     */
    private static Span settled(Asked change, List<Asked> all) {
        Span span = change.span();
        if (change.isOk()) {
            return span;
        }
        long until = all.stream()
                .filter(later -> later.isOk() && replacesTable(later))
                .filter(later -> later.span().invokeIndex() > change.endIndex())
                .mapToLong(later -> later.span().returnIndex())
                .min()
                .orElse(Span.NEVER);
        return new Span(span.invokeIndex(), until, span.invokedAtNanos(), Span.NEVER);
    }

    /** Takes an operation in; what its answer shows to be wrong by itself. */
    private Optional<String> take(Asked given) {
        boolean isDoubtful = replacements.stream().anyMatch(given::overlaps);
        boolean reads = given.isOk() && !isDoubtful;
        Asked asked = isDoubtful && !replacesTable(given) ? onEitherTable(given) : given;
        List<?> answer = given.value() instanceof List<?> list ? list : List.of();
        if (reads
                && answer.isEmpty()
                && given.endIndex() < mayLackTableFrom
                && !READS.contains(given.f())
                && !given.f().equals("ddl")) {
            return Optional.of(given.f() + " found no table, though none was being replaced");
        }
        switch (given.f()) {
            case "read", "scan", "read-final" -> {
                return given.isOk() ? onRows(given, answer, !reads) : Optional.empty();
            }
            case "lookup" -> {
                return reads && !answer.isEmpty() ? onLookup(given, answer) : Optional.empty();
            }
            case "replace" -> {
                return answer.isEmpty() ? Optional.empty() : onReplace(asked, answer, reads);
            }
            case "ddl" -> {
                // Of unknown outcome and followed by a certain one, it adds nothing to that.
                if (replacesTable(given)
                        && (given.isOk() || mayGoOn(given) || isNeverSettled(given))) {
                    part.forEach(key -> add(asked, RowModel.CLEAR, key, Nil.NIL, Nil.NIL));
                }
            }
            default -> {
                // No answer: there was no table.
                if (!answer.isEmpty()) {
                    onChange(asked, answer, isDoubtful);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * A change that overlapped a replacement may have gone to the old table. Without late effects,
     * it may be ordered before the replacement instead, which erases it.
     */
    private Asked onEitherTable(Asked change) {
        if (allowsLateEffects || !change.isOk()) {
            return change.doubted();
        }
        return change.invokedBy(replacements.stream()
                .filter(change::overlaps)
                .mapToLong(Span::invokeIndex)
                .min()
                .orElseThrow());
    }

    private boolean isNeverSettled(Asked change) {
        return replacements.stream()
                .anyMatch(span -> span.invokeIndex() == change.span().invokeIndex()
                        && span.returnIndex() == Span.NEVER);
    }

    /** No replacement excuses such a row; the order of a row's changes does not know every key. */
    private Optional<String> unwritten(Asked read, List<Answers.Row> rows, boolean isDoubtful) {
        return rows.stream()
                .filter(row -> isDoubtful || !keys.contains(row.key()))
                .filter(row -> written.getOrDefault(row.key() + " " + row.value(), Span.NEVER)
                        > read.span().returnIndex())
                .findFirst()
                .map(row -> "row " + row + " was read, and nobody had written it");
    }

    private Optional<String> onRows(Asked asked, List<?> answer, boolean isDoubtful) {
        List<?> bounds = (List<?>) asked.begin().value();
        long first = bounds.isEmpty() ? Long.MIN_VALUE : (Long) bounds.get(0);
        long last = bounds.isEmpty() ? Long.MAX_VALUE : (Long) bounds.get(bounds.size() - 1);
        List<Answers.Row> rows = Answers.rows(answer);
        if (isDoubtful) {
            passedOver++;
        } else {
            read(asked, rows, first, last);
        }
        boolean isDescending = bounds.contains(RecordsWorkload.DESCENDING);
        // Scans in histories of earlier builds do not say which order they asked for.
        boolean hasOrder =
                bounds.isEmpty() || isDescending || bounds.contains(RecordsWorkload.ASCENDING);
        return Answers.problem(rows, first, last)
                .or(() -> hasOrder ? Answers.disorder(rows, isDescending) : Optional.empty())
                .or(() -> unwritten(asked, rows, isDoubtful));
    }

    private Optional<String> onLookup(Asked asked, List<?> answer) {
        List<Answers.Row> found = Answers.rows(answer.get(1));
        List<Answers.Row> all = Answers.rows(answer.get(2));
        read(asked, all, Long.MIN_VALUE, Long.MAX_VALUE);
        return Answers.problem(all, Long.MIN_VALUE, Long.MAX_VALUE)
                .or(() -> Answers.problem(found, Long.MIN_VALUE, Long.MAX_VALUE))
                .or(() -> Answers.disagreement((String) answer.get(0), found, all))
                .or(() -> unwritten(asked, all, false));
    }

    /** Each row of the stretch was read, those that are not there as well. */
    private void read(Asked asked, List<Answers.Row> rows, long first, long last) {
        reads++;
        Map<Long, Object> seen = new TreeMap<>();
        rows.forEach(row -> seen.putIfAbsent(row.key(), row.value()));
        for (long key : part.subSet(first, true, Math.max(first, last), true)) {
            add(asked, RowModel.READ, key, Nil.NIL, seen.getOrDefault(key, Nil.NIL));
        }
    }

    private Optional<String> onReplace(Asked asked, List<?> answer, boolean reads) {
        long first = (Long) answer.get(0);
        long last = (Long) answer.get(1);
        String value = (String) answer.get(2);
        for (long key : part) {
            if (key == first) {
                add(asked, RowModel.PUT, key, value, Nil.NIL);
            } else if (key > first && key <= last) {
                add(asked, RowModel.CLEAR, key, Nil.NIL, Nil.NIL);
            }
        }
        return reads
                ? Answers.ownChanges(
                        Answers.rows(answer.get(3)),
                        Answers.rows(answer.get(4)),
                        new Answers.Row(first, RecordsWorkload.labelOf(value), value))
                : Optional.empty();
    }

    private void onChange(Asked asked, List<?> answer, boolean isDoubtful) {
        List<?> given = (List<?>) asked.begin().value();
        Object written = given.size() > 1 ? given.get(1) : Nil.NIL;
        boolean tellsValue = answer.size() > 1;
        if (isDoubtful && asked.isOk()) {
            // What it found may be the old table's, so only what it wrote counts.
            if (tellsValue) {
                String f = asked.f().equals(RowModel.DELETE) ? RowModel.CLEAR : RowModel.PUT;
                add(asked, f, (Long) given.get(0), written, Nil.NIL);
            }
            return;
        }
        Object result = !asked.isOk()
                ? Nil.NIL
                : !asked.f().equals(RowModel.DELETE)
                        ? (Object) tellsValue
                        : tellsValue ? answer.get(1) : Nil.NIL;
        add(asked, asked.f(), (Long) given.get(0), written, result);
    }

    private void add(Asked asked, String f, long key, Object written, Object result) {
        if (keys.contains(key) && !part.contains(key)) {
            return;
        }
        invocations.put(asked.span().invokeIndex(), asked.begin());
        operations.add(new Operation(
                operations.size(),
                asked.begin().process(),
                f,
                new RowModel.Cell(key, written),
                result,
                asked.outcome(),
                asked.span(),
                Nil.NIL));
    }

    private Finding inOrder() {
        operations.sort(Comparator.comparingLong(operation -> operation.span().invokeIndex()));
        Verdict verdict = LinearizabilityChecker.check(operations, new RowModel(), LIMITS);
        if (verdict.validity() == Validity.UNKNOWN) {
            return Finding.unknown(verdict.summary());
        }
        if (verdict.validity() == Validity.VALID) {
            return reads == 0
                    ? Finding.unknown("nothing was read")
                    : Finding.held(reads + " reads, and " + replacements.size()
                            + " replacements of the table, fit the changes of each row"
                            + (passedOver == 0
                                    ? ""
                                    : "; " + passedOver + " more may have met a replacement"));
        }
        Anomaly anomaly = verdict.anomalies().get(0);
        return Finding.broken(
                        anomaly.subject().replace("key", "row")
                                + ": there is no order in which all of this is true: "
                                + anomaly.operations().stream()
                                        .limit(SPELLED_MAX)
                                        .map(RowModel::told)
                                        .collect(Collectors.joining("; ")),
                        anomaly.atNanos())
                .shownBy(anomaly.operations().stream()
                        .map(operation -> invocations.get(operation.span().invokeIndex()))
                        .toList())
                .signed("a row's changes and reads fit no order");
    }
}
