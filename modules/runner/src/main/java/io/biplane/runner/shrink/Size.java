package io.biplane.runner.shrink;

import io.biplane.runner.Translation;
import io.biplane.runner.own.OwnClass;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.client.LoadConfig;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * How much there is in a failing run.
 *
 * @param operations of open loads that are due until it ends
 * @param closedLoads whose operations depend on the answers, and are not counted
 * @param steps of its timeline, without those that would come later
 * @param nanos virtual time until its end
 */
public record Size(long operations, int closedLoads, int steps, long nanos) {
    /** One operation of an open load; client and number count from 1. */
    public record Operation(int client, long number) {}

    /** Of a scenario that runs to its horizon. */
    public static Size of(Scenario scenario) {
        return of(scenario, scenario.horizonNanos());
    }

    /** Of a scenario that ends at an instant. */
    public static Size of(Scenario scenario, long endNanos) {
        long operations = scenario.loads().stream()
                .mapToLong(load -> operations(load, endNanos).size())
                .sum();
        long closed = scenario.loads().stream().filter(Size::isClosed).count();
        return new Size(operations, (int) closed, steps(scenario, endNanos).size(), endNanos);
    }

    /** The timeline without the steps that are due at an instant or later. */
    public static List<TimelineStep> steps(Scenario scenario, long endNanos) {
        return scenario.timeline().stream()
                .filter(step ->
                        !(step.trigger() instanceof StepTrigger.At at && at.atNanos() >= endNanos))
                .toList();
    }

    /** Whether each of its clients waits for an answer before the next operation is due. */
    public static boolean isClosed(LoadSpec load) {
        return load.arrivals().model() == Arrivals.Model.CLOSED;
    }

    /**
     * What a load sends until an instant, in the order it is due; nothing of a closed load, whose
     * operations depend on the answers.
     */
    public static List<Operation> operations(LoadSpec load, long endNanos) {
        if (isClosed(load)) {
            return List.of();
        }
        LoadConfig config = Translation.load(load);
        List<Operation> due = new ArrayList<>();
        for (int client = 0; client < config.clients(); client++) {
            long count = config.dueCount(client, endNanos);
            for (long number = 0; number < count; number++) {
                if (config.sends(client, number)) {
                    due.add(new Operation(client + 1, number + 1));
                }
            }
        }
        due.sort(Comparator.comparingLong(Operation::number).thenComparing(Operation::client));
        return due;
    }

    /** Whether an operation of a load may need those that its client sent before. */
    public static boolean isInOrder(LoadSpec load) {
        return load.workload() instanceof WorkloadSpec.Own own
                && !OwnClass.isIndependent(own.className());
    }

    /**
     * About one of so many operations, even over time and over clients; of a load {@link #isInOrder
     * in order}, all of one of so many clients.
     *
     * @param due in the order they are due, which goes round the clients
     * @param every 1 or more
     */
    public static List<Operation> sample(LoadSpec load, List<Operation> due, int every) {
        if (isInOrder(load)) {
            return due.stream()
                    .filter(one -> (one.client() - due.get(0).client()) % every == 0)
                    .toList();
        }
        int stride = IntStream.iterate(every, next -> next + 1)
                .filter(next -> goesRound(load.clients(), next))
                .findFirst()
                .orElseThrow();
        return IntStream.range(0, due.size())
                .filter(i -> i % stride == every / 2)
                .mapToObj(due::get)
                .toList();
    }

    /** Whether who takes each so many-th of some in a circle meets them all. */
    public static boolean goesRound(int count, int stride) {
        return BigInteger.valueOf(stride).gcd(BigInteger.valueOf(count)).equals(BigInteger.ONE);
    }

    /** An operation of an open load that comes after all that are due. */
    public static Operation afterLast(LoadSpec load) {
        return new Operation(
                1, Translation.load(load).dueCount(0, load.arrivals().untilNanos()) + 1);
    }

    /** For people: {@code 3 operations}, {@code 2 closed loads}, or both. */
    public String load() {
        if (closedLoads == 0) {
            return counted(operations, "operation");
        }
        return (operations == 0 ? "" : counted(operations, "operation") + " and ")
                + counted(closedLoads, "closed load");
    }

    /** For people: {@code 3 operations, 1 step, 12.0 s}. */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "%s, %s, %.1f s", load(), counted(steps, "step"), nanos / 1e9);
    }

    private static String counted(long count, String thing) {
        return count + " " + thing + (count == 1 ? "" : "s");
    }
}
