package io.biplane.runner.sql;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.script.Execution;
import io.biplane.scenario.script.Script;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;

import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Runs weighted scripts. Each execution is one operation, named after its script. */
public final class SqlWorkload implements Workload {
    /** A lost connection fails the operation, as it would for an application. */
    private static final Optional<ClientOperation.ErrorHandler> NO_RESEND =
            Optional.of(_ -> Optional.empty());

    private final WorkloadSpec.Sql spec;
    private final IntFunction<Optional<String>> regionOf;

    /** By the sum of the weights before each. */
    private final NavigableMap<Long, Choice> choices = new TreeMap<>();

    private final long weightSum;

    private record Choice(Script script, String name, boolean writes) {}

    /** @param regionOf the region of a client, by its number */
    public SqlWorkload(WorkloadSpec.Sql spec, IntFunction<Optional<String>> regionOf) {
        this.spec = spec;
        this.regionOf = regionOf;
        long sum = 0;
        for (WorkloadSpec.Weighted each : spec.scripts()) {
            Script script = each.script();
            boolean writes = script.sends()
                    .anyMatch(send -> send.statement().kind() == SqlStatement.Kind.WRITE);
            choices.put(sum, new Choice(script, script.name(), writes));
            sum += each.weight();
        }
        this.weightSum = sum;
    }

    @Override
    public List<String> schema() {
        return List.of();
    }

    @Override
    public Optional<String> database() {
        return spec.database();
    }

    /** Takes two values from the client's stream, whatever the script does. */
    @Override
    public ClientOperation next(int client, long number, SimRandom random) {
        Choice choice = choices.floorEntry(random.nextLong(weightSum)).getValue();
        Execution start =
                Execution.start(choice.script(), variables(client, number), random.nextLong());
        Execution.Action first = start.advance();
        return new ClientOperation(
                choice.name(),
                choice.writes(),
                (first instanceof Execution.Send send ? send.then() : start).assigned(),
                ClientOperation.Unit.STATEMENT,
                ScriptTry.begin(first, spec.maxTries()),
                Collections.emptySortedMap(),
                NO_RESEND);
    }

    /** The variables that an execution starts with. */
    SortedMap<String, Object> variables(int client, long number) {
        SortedMap<String, Object> variables = new TreeMap<>(spec.variables());
        variables.put(Execution.CLIENT_ID, (long) client);
        variables.put(Execution.ITERATION, number);
        regionOf.apply(client).ifPresent(region -> variables.put(Execution.REGION, region));
        return variables;
    }
}
