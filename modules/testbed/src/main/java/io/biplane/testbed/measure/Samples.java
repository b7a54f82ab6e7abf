package io.biplane.testbed.measure;

import io.biplane.testbed.detail.RangeUse;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** All operations of one load. Columns, in order of completion. */
public final class Samples {
    /** How an operation ended, as the client knows. */
    public enum Outcome {
        OK,
        /** Certainly did not happen. */
        FAILED,
        /** May or may not have happened. */
        UNKNOWN,
        /**
         * Nobody answered within the time-out, or by the end of the run; it took at least so long.
         */
        UNANSWERED;

        /**
         * Whether an answer takes at least as long as it took to be over; a refusal may be quick.
         */
        boolean isTimed() {
            return this != FAILED;
        }

        /** The same in a history's terms. */
        public RawSample.Ending ending() {
            return switch (this) {
                case OK -> RawSample.Ending.OK;
                case FAILED -> RawSample.Ending.FAIL;
                case UNKNOWN, UNANSWERED -> RawSample.Ending.INFO;
            };
        }
    }

    private static final Outcome[] OUTCOMES = Outcome.values();

    /** So many successes show a load's usual latency. Our choice. */
    private static final int USUAL_SUCCESSES = 20;

    private final String virtualCluster;
    private final String load;
    private final boolean isClosed;
    private final List<String> operations = new ArrayList<>();
    private long[] dueAtNanos = new long[1024];
    private long[] sentAtNanos = new long[1024];
    private long[] doneAtNanos = new long[1024];
    private int[] kinds = new int[1024];
    private RangeUse[] ranges = new RangeUse[1024];
    private Client[] clients = new Client[1024];
    private int count;
    /** Samples by operation that did not end ok. */
    private long[] errors = new long[4];
    /** Stretches that ended when a step fired; ascending, without overlap. */
    private List<Window> calms = List.of();
    /** The virtual cluster of the clients, by the index of its first sample. */
    private final TreeMap<Integer, String> servedBy = new TreeMap<>();

    /**
     * Of a load that has done nothing yet.
     *
     * @param isClosed whether its clients have nothing due while they wait
     */
    public Samples(String virtualCluster, String load, boolean isClosed) {
        this.isClosed = isClosed;
        this.virtualCluster = virtualCluster;
        this.load = load;
        servedBy.put(0, virtualCluster);
    }

    /**
     * Which part of the samples a question is about; by the moment they count at, from included,
     * until excluded.
     */
    public record Window(long fromNanos, long untilNanos) {}

    /**
     * What a sample has of its client.
     *
     * @param region empty if it has none
     * @param retries how often it started the operation again after 40001
     * @param wasTurnedAway whether its error says that the cluster cannot serve, unlike a conflict
     *     or a violated constraint
     */
    public record Client(String region, int retries, boolean wasTurnedAway) {
        public static final Client PLAIN = new Client("", 0, false);
    }

    /** Name of the load. */
    public String load() {
        return load;
    }

    /** Whether its clients have nothing due while they wait. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Where the load ran. */
    public String virtualCluster() {
        return virtualCluster;
    }

    /** Names of the operations seen, sorted. */
    public List<String> operations() {
        return operations.stream().sorted().toList();
    }

    /** Adds an operation that reached no range. */
    public void add(String operation, long dueAt, long sentAt, long doneAt, Outcome outcome) {
        add(operation, dueAt, sentAt, doneAt, outcome, RangeUse.NONE, Client.PLAIN);
    }

    /**
     * Adds an operation that is over. Times since the run's zero.
     *
     * @param sentAt negative when it was never sent
     */
    public void add(
            String operation,
            long dueAt,
            long sentAt,
            long doneAt,
            Outcome outcome,
            RangeUse used,
            Client client) {
        if (count == kinds.length) {
            grow();
        }
        dueAtNanos[count] = dueAt;
        sentAtNanos[count] = sentAt;
        doneAtNanos[count] = doneAt;
        ranges[count] = used;
        clients[count] = client.equals(Client.PLAIN) ? Client.PLAIN : client;
        int index = indexOf(operation);
        kinds[count] = index * OUTCOMES.length + outcome.ordinal();
        if (outcome != Outcome.OK) {
            errors[index]++;
        }
        count++;
    }

    /** A copy, to which more can be added. */
    public Samples copy() {
        Samples copy = new Samples(virtualCluster, load, isClosed);
        copy.operations.addAll(operations);
        copy.dueAtNanos = dueAtNanos.clone();
        copy.sentAtNanos = sentAtNanos.clone();
        copy.doneAtNanos = doneAtNanos.clone();
        copy.kinds = kinds.clone();
        copy.ranges = ranges.clone();
        copy.clients = clients.clone();
        copy.count = count;
        copy.errors = errors.clone();
        copy.calms = calms;
        return copy;
    }

    /** A copy with the operations that ended in a window. It reads no earlier ones. */
    public Samples endedIn(Window window) {
        Samples part = new Samples(virtualCluster, load, isClosed);
        operations.forEach(part::indexOf);
        int first = count;
        while (first > 0 && doneAtNanos[first - 1] >= window.fromNanos()) {
            first--;
        }
        for (int i = first; i < count && doneAtNanos[i] < window.untilNanos(); i++) {
            part.add(
                    operations.get(kinds[i] / OUTCOMES.length),
                    dueAtNanos[i],
                    sentAtNanos[i],
                    doneAtNanos[i],
                    outcome(i),
                    ranges[i],
                    clients[i]);
        }
        return part;
    }

    /**
     * For questions about times in a stretch. Clients of a closed load have nothing due while they
     * wait, so what is under way at its beginning is taken for due then, and sent no earlier.
     */
    public Samples withWaitsFrom(long atNanos) {
        return dueAgain(atNanos, sample -> doneAtNanos[sample] > atNanos);
    }

    /** The same for counts, of what waits on for more than a second and does not end ok. */
    public Samples withErrorsFrom(long atNanos) {
        return dueAgain(
                atNanos,
                sample -> doneAtNanos[sample] - atNanos > Silences.OUTAGE_NANOS_MIN
                        && outcome(sample) != Outcome.OK);
    }

    private Samples dueAgain(long atNanos, IntPredicate isMeant) {
        if (!isClosed) {
            return this;
        }
        Samples again = copy();
        for (int i = 0; i < count; i++) {
            if (countsAt(i) < atNanos && isMeant.test(i)) {
                again.dueAtNanos[i] = atNanos;
                again.sentAtNanos[i] =
                        sentAtNanos[i] < 0 ? sentAtNanos[i] : Math.max(atNanos, sentAtNanos[i]);
            }
        }
        return again;
    }

    /**
     * For questions about latencies: a copy in which what the run's end has cut off, after a second
     * or more beside its thinking, has waited for its whole time-out.
     */
    public Samples withTimeouts(long endNanos, long timeoutNanos, long thinkNanos) {
        Samples worst = copy();
        for (int i = 0; i < count; i++) {
            if (isCutOff(i, endNanos) && hasFailedOrHangs(i, endNanos, thinkNanos)) {
                worst.doneAtNanos[i] = Math.max(doneAtNanos[i], dueAtNanos[i] + timeoutNanos);
            }
        }
        return worst;
    }

    /**
     * A copy without the operations that had waited for less than their time-out when the run
     * ended.
     *
     * @param endNanos the horizon, behind which they were given up
     */
    public Samples withoutCutOff(long endNanos, long timeoutNanos) {
        Samples rest = new Samples(virtualCluster, load, isClosed);
        for (int i = 0; i < count; i++) {
            Outcome outcome = outcome(i);
            if (!isCutOff(i, endNanos) || doneAtNanos[i] - dueAtNanos[i] >= timeoutNanos) {
                rest.add(
                        operations.get(kinds[i] / OUTCOMES.length),
                        dueAtNanos[i],
                        sentAtNanos[i],
                        doneAtNanos[i],
                        outcome,
                        ranges[i],
                        clients[i]);
            }
        }
        rest.calms = calms;
        return rest;
    }

    /**
     * Says when nothing was going on, until a step fired. What was due in such a calm and was still
     * under way at its end counts at its end: what befell it is no part of the calm. What had
     * waited for a second by then stays, and so does all of a load that was in an outage then.
     *
     * @param stretches ascending, without overlap
     */
    public void setCalms(List<Window> stretches) {
        calms = stretches.stream()
                .filter(calm -> !isSilentAt(calm.untilNanos()))
                .toList();
    }

    /** Whether clients had waited or failed for a second by an instant, without a success. */
    private boolean isSilentAt(long atNanos) {
        long sinceNanos = atNanos - Silences.OUTAGE_NANOS_MIN;
        int found = Arrays.binarySearch(doneAtNanos, 0, count, sinceNanos);
        int first = found < 0 ? -found - 1 : found;
        while (first > 0 && doneAtNanos[first - 1] >= sinceNanos) {
            first--;
        }
        return IntStream.range(first, count)
                        .takeWhile(i -> doneAtNanos[i] < atNanos)
                        .noneMatch(i -> outcome(i) == Outcome.OK)
                && IntStream.range(first, count).anyMatch(i -> dueAtNanos[i] <= sinceNanos);
    }

    /** Operations that end from now on are served by another virtual cluster. */
    public void movedTo(String other) {
        servedBy.put(count, other);
    }

    /** The moment in the run that a sample belongs to. */
    private long countsAt(int sample) {
        return Calms.countsAt(calms, dueAtNanos[sample], doneAtNanos[sample]);
    }

    private Outcome outcome(int sample) {
        return OUTCOMES[kinds[sample] % OUTCOMES.length];
    }

    private boolean isIn(Window window, int sample) {
        long at = countsAt(sample);
        return window.fromNanos() <= at && at < window.untilNanos();
    }

    /** Totals of one operation over what counts in a window; an empty name means all operations. */
    public OperationTotal total(String operation, Window window) {
        SampleTotals totals = new SampleTotals();
        addTo(totals, operation, window);
        return totals.of(virtualCluster, load, operation);
    }

    /**
     * As {@link #total}, for many windows: each costs only what is in it, and names the virtual
     * cluster in which most of its operations ended.
     */
    public Function<Window, OperationTotal> totals(String operation) {
        return totals(operation, wanted(operation));
    }

    /** The same for the clients of one region. */
    public Function<Window, OperationTotal> totals(String region, String operation) {
        return totals(operation, wanted(operation).and(i -> clients[i].region().equals(region)));
    }

    /** The regions of the clients, sorted. */
    public List<String> regions() {
        return Arrays.stream(clients, 0, count)
                .map(Client::region)
                .filter(region -> !region.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private Function<Window, OperationTotal> totals(String operation, IntPredicate wanted) {
        TreeMap<Long, List<Integer>> byMoment = new TreeMap<>();
        IntStream.range(0, count)
                .filter(i -> wanted.test(i))
                .forEach(i -> byMoment.computeIfAbsent(countsAt(i), at -> new ArrayList<>(1))
                        .add(i));
        return window -> {
            SampleTotals totals = new SampleTotals();
            List<Integer> within =
                    byMoment.subMap(window.fromNanos(), window.untilNanos()).values().stream()
                            .flatMap(List::stream)
                            .sorted()
                            .toList();
            within.forEach(
                    i -> totals.add(outcome(i), dueAtNanos[i], sentAtNanos[i], doneAtNanos[i]));
            int middle = within.isEmpty() ? 0 : within.get(within.size() / 2);
            return totals.of(servedBy.floorEntry(middle).getValue(), load, operation);
        };
    }

    /**
     * Totals over all operations of all loads of one virtual cluster; load and operation of the
     * result are empty.
     */
    public static OperationTotal total(String virtualCluster, List<Samples> loads, Window window) {
        SampleTotals totals = new SampleTotals();
        loads.stream()
                .filter(samples -> samples.virtualCluster.equals(virtualCluster))
                .forEach(samples -> samples.addTo(totals, "", window));
        return totals.of(virtualCluster, "", "");
    }

    /**
     * The samples of an operation, a region, or both ({@code us-east1.read}); all for an empty
     * name.
     */
    private IntPredicate wanted(String name) {
        int index = operations.indexOf(name);
        if (name.isEmpty() || index >= 0) {
            return sample -> index < 0 || index == kinds[sample] / OUTCOMES.length;
        }
        String[] parts = name.split("\\.", 2);
        IntPredicate operation = wanted(parts.length == 1 ? "" : parts[1]);
        return sample -> clients[sample].region().equals(parts[0]) && operation.test(sample);
    }

    /** How often operations that count in a window were started again after 40001. */
    public long retries(String operation, Window window) {
        return IntStream.range(0, count)
                .filter(wanted(operation))
                .filter(i -> isIn(window, i))
                .mapToLong(i -> clients[i].retries())
                .sum();
    }

    private void addTo(SampleTotals totals, String operation, Window window) {
        IntPredicate wanted = wanted(operation);
        for (int i = 0; i < count; i++) {
            if (wanted.test(i) && isIn(window, i)) {
                totals.add(outcome(i), dueAtNanos[i], sentAtNanos[i], doneAtNanos[i]);
            }
        }
    }

    /**
     * The longest stretch, of the time a window spans, in which operations of a kind waited or
     * failed and none ended ok, on one range or at all; and where it began. An empty name means all
     * operations. An outage of a closed load is one of each kind, though all its clients may wait
     * for another.
     */
    public Gap longestGap(String operation, Window window) {
        Gap longest = new Gap(0, window.fromNanos());
        for (Silences.Silence silence : gaps(operation, window)) {
            if (silence.nanos() > longest.nanos()) {
                longest = new Gap(silence.nanos(), silence.fromNanos());
            }
        }
        return longest;
    }

    /** The stretches of which {@link #longestGap} is the longest. */
    public List<Silences.Silence> gaps(String operation, Window window) {
        List<Silences.Silence> all = new ArrayList<>(silences(operation, window));
        all.addAll(rangeSilences(operation, window));
        if (isClosed && operations.contains(operation)) {
            gaps("", window).stream().filter(Silences.Silence::isOutage).forEach(all::add);
        }
        return all;
    }

    /** The {@linkplain RangeSilences#outages outages} of all operations. */
    public List<Silences.Silence> outages(Window window) {
        return RangeSilences.outages(gaps("", window));
    }

    /** The stretches in which operations of a kind waited or failed on a range; range by range. */
    public List<Silences.Silence> rangeSilences(String operation, Window window) {
        IntPredicate wanted = wanted(operation);
        RangeSilences silences = new RangeSilences(
                window.fromNanos(), Math.min(window.untilNanos(), lastKnownNanos()));
        for (int i = count - 1; i >= 0; i--) {
            if (wanted.test(i)) {
                silences.operation(ranges[i], doneAtNanos[i], outcome(i) == Outcome.OK);
            }
        }
        return silences.found();
    }

    /** Whether an outage of a range lasts into a window's last second, and no success ends it. */
    public boolean endsInRangeOutage(String operation, Window window) {
        return rangeSilences(operation, window).stream()
                .filter(silence -> silence.isOutage()
                        && window.untilNanos() - silence.untilNanos() < Silences.OUTAGE_NANOS_MIN)
                .anyMatch(outage -> IntStream.range(0, count)
                        .noneMatch(i -> doneAtNanos[i] >= outage.untilNanos()
                                && ranges[i].served().containsAll(outage.ranges())));
    }

    /**
     * Whether the last such stretch is an outage, and no answer has ended it. One that the load's
     * end cuts short of a second counts if an operation in it was not served, or if
     * {@link Silences#FAILURES_MIN} failed for any reason.
     *
     * @param window ends no later than the load: when nothing is due any more, one client that
     *     hangs is all there is
     * @param thinkNanos so much of a silence may be the clients' own doing, unless one is refused
     *     in it
     */
    public boolean endsInOutage(String operation, Window window, long thinkNanos) {
        return endsInFailures(operation, window, thinkNanos)
                || endsUnserved(operation, window, thinkNanos)
                || silences(operation, window).stream()
                        .filter(Silences.Silence::isOutage)
                        .filter(outage -> IntStream.range(0, count)
                                .filter(i ->
                                        outage.nanos() - thinkNanos >= Silences.OUTAGE_NANOS_MIN
                                                || outcome(i) == Outcome.FAILED
                                                        && dueAtNanos[i] >= outage.fromNanos())
                                .anyMatch(i -> doneAtNanos[i] >= outage.fromNanos()
                                        && hasFailedOrHangs(i, window.untilNanos(), thinkNanos)))
                        .anyMatch(outage -> acknowledged(
                                        operation, new Window(outage.untilNanos(), Long.MAX_VALUE))
                                == 0);
    }

    /** Looks at the operations that were due in a window after the last success. */
    private boolean endsInFailures(String operation, Window window, long thinkNanos) {
        IntPredicate wanted = wanted(operation);
        long sinceNanos = Math.max(window.fromNanos(), lastAcknowledgedNanos(operation));
        int[] failed = IntStream.range(0, count)
                .filter(i -> wanted.test(i)
                        && dueAtNanos[i] >= sinceNanos
                        && dueAtNanos[i] < window.untilNanos()
                        && hasFailedOrHangs(i, window.untilNanos(), thinkNanos))
                .toArray();
        // A few refusals may be conflicts between transactions, and one client may hang alone.
        return failed.length >= Silences.FAILURES_MIN
                || IntStream.of(failed)
                                .filter(i -> outcome(i) != Outcome.FAILED || sentAtNanos[i] < 0)
                                .count()
                        > 1;
    }

    /**
     * Whether an operation was not served, and none that was due later succeeded. That is no
     * evidence if a client already hung while others were served.
     */
    private boolean endsUnserved(String operation, Window window, long thinkNanos) {
        IntPredicate wanted = wanted(operation);
        long servedNanos = IntStream.range(0, count)
                .filter(i -> wanted.test(i) && outcome(i) == Outcome.OK)
                .mapToLong(i -> dueAtNanos[i])
                .reduce(Long.MIN_VALUE, Math::max);
        boolean hasStuckClient = IntStream.range(0, count)
                .anyMatch(i -> outcome(i) == Outcome.UNANSWERED
                        && dueAtNanos[i] < servedNanos
                        && doneAtNanos[i] > servedNanos);
        return !hasStuckClient
                && IntStream.range(0, count)
                        .filter(i -> wanted.test(i)
                                && dueAtNanos[i] >= Math.max(window.fromNanos(), servedNanos)
                                && dueAtNanos[i] < window.untilNanos()
                                && hasFailedOrHangs(i, window.untilNanos(), thinkNanos))
                        .anyMatch(i -> sentAtNanos[i] < 0
                                || outcome(i) != Outcome.FAILED
                                || clients[i].wasTurnedAway());
    }

    /**
     * Whether the operations that a gap began with were still within their usual latency at an
     * instant: none had failed, and they had waited at most twice as long as the slowest of the
     * last successes.
     */
    public boolean wasUnremarkableAt(Silences.Silence gap, long atNanos) {
        long slowestNanos = 0;
        int successes = 0;
        for (int i = count - 1; i >= 0 && successes < USUAL_SUCCESSES; i--) {
            if (outcome(i) == Outcome.OK && doneAtNanos[i] <= gap.fromNanos()) {
                slowestNanos = Math.max(slowestNanos, doneAtNanos[i] - dueAtNanos[i]);
                successes++;
            } else if (outcome(i) != Outcome.OK
                    && doneAtNanos[i] > gap.fromNanos()
                    && doneAtNanos[i] < atNanos) {
                return false;
            }
        }
        return atNanos - gap.fromNanos() <= 2 * slowestNanos;
    }

    /** Whether an operation has not ended ok, and thinking until the end does not explain that. */
    private boolean hasFailedOrHangs(int sample, long endNanos, long thinkNanos) {
        return isCutOff(sample, endNanos)
                ? doneAtNanos[sample] - dueAtNanos[sample] - thinkNanos >= Silences.OUTAGE_NANOS_MIN
                : outcome(sample) != Outcome.OK;
    }

    private boolean isCutOff(int sample, long endNanos) {
        return outcome(sample) == Outcome.UNANSWERED && doneAtNanos[sample] >= endNanos;
    }

    /** The stretches in which no operation of a kind ended ok on any range, in order of time. */
    public List<Silences.Silence> silences(String operation, Window window) {
        return silencesSoFar(
                operation,
                new Window(window.fromNanos(), Math.min(window.untilNanos(), lastKnownNanos())));
    }

    /** The same for a load that still runs, in a window that ends now. */
    public List<Silences.Silence> silencesSoFar(String operation, Window window) {
        IntPredicate wanted = wanted(operation);
        Silences silences = new Silences(window.fromNanos(), window.untilNanos());
        for (int i = count - 1; i >= 0; i--) {
            if (wanted.test(i)) {
                silences.operation(
                        dueAtNanos[i],
                        doneAtNanos[i],
                        kinds[i] % OUTCOMES.length == Outcome.OK.ordinal());
            }
        }
        return silences.found();
    }

    /** A stretch without success. */
    public record Gap(long nanos, long fromNanos) {}

    /**
     * How many operations count in a window and were never sent: they waited for a connection, or
     * for the client's turn.
     */
    public long neverSent(String operation, Window window) {
        IntPredicate wanted = wanted(operation);
        long never = 0;
        for (int i = 0; i < count; i++) {
            never += sentAtNanos[i] < 0 && wanted.test(i) && isIn(window, i) ? 1 : 0;
        }
        return never;
    }

    /**
     * The slowest response that counts in a window, or the longest wait for none: where it was due;
     * the window's start when there is none.
     */
    public long slowestDueAt(String operation, Window window) {
        IntPredicate wanted = wanted(operation);
        long slowest = -1;
        long at = window.fromNanos();
        for (int i = 0; i < count; i++) {
            if (isIn(window, i)
                    && wanted.test(i)
                    && outcome(i).isTimed()
                    && doneAtNanos[i] - dueAtNanos[i] > slowest) {
                slowest = doneAtNanos[i] - dueAtNanos[i];
                at = dueAtNanos[i];
            }
        }
        return at;
    }

    /**
     * Where the first operation of a kind that counts in the window and did not end ok was due; -1
     * when all did. An empty name means all operations.
     */
    public long firstErrorDueAt(String operation, Window window) {
        IntPredicate wanted = wanted(operation);
        long first = -1;
        for (int i = 0; i < count; i++) {
            if (isIn(window, i)
                    && wanted.test(i)
                    && kinds[i] % OUTCOMES.length != 0
                    && (first < 0 || dueAtNanos[i] < first)) {
                first = dueAtNanos[i];
            }
        }
        return first;
    }

    /** How many operations ended ok within a window, whenever they were due. */
    public long acknowledged(String operation, Window window) {
        IntPredicate wanted = wanted(operation);
        long ok = 0;
        for (int i = 0; i < count; i++) {
            boolean isWithin =
                    window.fromNanos() <= doneAtNanos[i] && doneAtNanos[i] < window.untilNanos();
            boolean isOk = kinds[i] % OUTCOMES.length == Outcome.OK.ordinal();
            ok += isWithin && isOk && wanted.test(i) ? 1 : 0;
        }
        return ok;
    }

    /** How many operations that ended at an instant or later used a range, by its full id. */
    public long uses(String range, long sinceNanos) {
        long uses = 0;
        for (int i = count - 1; i >= 0 && doneAtNanos[i] >= sinceNanos; i--) {
            uses += ranges[i].served().contains(range) || ranges[i].waitedOn().equals(range)
                    ? 1
                    : 0;
        }
        return uses;
    }

    /** When the last operation of a kind ended ok; {@code Long.MIN_VALUE} if none did. */
    public long lastAcknowledgedNanos(String operation) {
        IntPredicate wanted = wanted(operation);
        return IntStream.range(0, count)
                .filter(i -> wanted.test(i) && outcome(i) == Outcome.OK)
                .mapToLong(i -> doneAtNanos[i])
                .reduce(Long.MIN_VALUE, Math::max);
    }

    /** What was over within a window of completion, for the running table. */
    public Completed completedBetween(String operation, long fromNanos, long untilNanos) {
        Latencies timed = new Latencies();
        long ok = 0;
        int wanted = operations.indexOf(operation);
        for (int i = count - 1; i >= 0 && doneAtNanos[i] >= fromNanos; i--) {
            Outcome outcome = outcome(i);
            if (doneAtNanos[i] < untilNanos
                    && kinds[i] / OUTCOMES.length == wanted
                    && outcome.isTimed()) {
                timed.add(doneAtNanos[i] - dueAtNanos[i]);
                ok += outcome == Outcome.OK ? 1 : 0;
            }
        }
        return new Completed(ok, timed.summary());
    }

    /** How many ended ok, and response times, those of unanswered operations among them. */
    public record Completed(long ok, LatencySummary latency) {}

    /** Operations of a kind that ended before an instant, and not ok. */
    public long errorsUntil(String operation, long untilNanos) {
        int wanted = operations.indexOf(operation);
        if (wanted < 0) {
            return 0;
        }
        long before = errors[wanted];
        for (int i = count - 1; i >= 0 && doneAtNanos[i] >= untilNanos; i--) {
            if (kinds[i] / OUTCOMES.length == wanted && kinds[i] % OUTCOMES.length != 0) {
                before--;
            }
        }
        return before;
    }

    /** Visits every sample, in order of completion. */
    public void forEach(Visitor visitor) {
        forEach("", new Window(Long.MIN_VALUE, Long.MAX_VALUE), visitor);
    }

    /** Visits the samples of an operation that count in a window; an empty name means all. */
    public void forEach(String operation, Window window, Visitor visitor) {
        IntPredicate wanted = wanted(operation);
        for (int i = 0; i < count; i++) {
            if (wanted.test(i) && isIn(window, i)) {
                visitor.visit(
                        operations.get(kinds[i] / OUTCOMES.length),
                        dueAtNanos[i],
                        doneAtNanos[i],
                        outcome(i));
            }
        }
    }

    /** Every sample, in order of completion. */
    public List<RawSample> raw() {
        return IntStream.range(0, count)
                .mapToObj(i -> new RawSample(
                        load,
                        operations.get(kinds[i] / OUTCOMES.length),
                        dueAtNanos[i],
                        doneAtNanos[i] - dueAtNanos[i],
                        outcome(i).ending(),
                        ranges[i],
                        sentAtNanos[i] >= 0,
                        clients[i].region()))
                .toList();
    }

    /** Sees one sample. */
    @FunctionalInterface
    public interface Visitor {
        void visit(String operation, long dueAt, long doneAt, Outcome outcome);
    }

    private long lastKnownNanos() {
        long last = 0;
        for (int i = 0; i < count; i++) {
            last = Math.max(last, doneAtNanos[i]);
        }
        return last;
    }

    private int indexOf(String operation) {
        int index = operations.indexOf(operation);
        if (index < 0) {
            operations.add(operation);
            errors = Arrays.copyOf(errors, Math.max(errors.length, operations.size()));
            return operations.size() - 1;
        }
        return index;
    }

    private void grow() {
        int size = kinds.length * 2;
        dueAtNanos = Arrays.copyOf(dueAtNanos, size);
        sentAtNanos = Arrays.copyOf(sentAtNanos, size);
        doneAtNanos = Arrays.copyOf(doneAtNanos, size);
        kinds = Arrays.copyOf(kinds, size);
        ranges = Arrays.copyOf(ranges, size);
        clients = Arrays.copyOf(clients, size);
    }
}
