package io.biplane.scenario.language.bind;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Check.Demand;
import io.biplane.scenario.expect.Check.Kind;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.WorkloadSpec;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** The checks of a load that no check of the file names. */
@NullMarked
final class DefaultChecks {
    private DefaultChecks() {}

    /** The safety checks of a load's workload, placed at the load's name. */
    static List<Check> of(LoadSpec load) {
        List<Kind> kinds = switch (load.workload()) {
            case WorkloadSpec.Kv kv
            when kv.queries().spanPercent() > 0 ->
                List.of(Kind.NO_LOST_WRITES, Kind.LINEARIZABLE, Kind.SPAN_COUNTS);
            case WorkloadSpec.Kv _ -> List.of(Kind.NO_LOST_WRITES, Kind.LINEARIZABLE);
            case WorkloadSpec.Bank _ -> List.of(Kind.BANK_TOTAL, Kind.NO_LOST_WRITES);
            case WorkloadSpec.Records _ -> List.of(Kind.ROWS_CONSISTENT);
            case WorkloadSpec.Append _ -> List.of(Kind.SERIALIZABLE, Kind.LINEARIZABLE);
            case WorkloadSpec.Sql _ when load.writesBySql() -> List.of(Kind.NO_LOST_WRITES);
            // Only its author knows what the operations of any other workload mean.
            case WorkloadSpec.Sql _, WorkloadSpec.Own _ -> List.of();
        };
        return kinds.stream()
                .map(kind -> new Check(
                        kind,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(load.name()),
                        Demand.HOLDS,
                        Optional.empty(),
                        load.position(),
                        true))
                .toList();
    }
}
