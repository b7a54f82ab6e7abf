package io.biplane.scenario.language;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.scenario.language.reference.JsonSchema;
import io.biplane.scenario.language.reference.ReferencePage;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Test;

import java.util.Locale;

/** The committed documentation is what the code prints. */
class CommittedReferenceTest {
    @Test
    void when_keysChange_then_theCommittedReferenceChangesWithThem() throws Exception {
        Golden.check(
                SampleScenarios.ROOT.resolve("docs/scenario-reference.md"), ReferencePage.print());
    }

    @Test
    void when_keysChange_then_theCommittedSchemaChangesWithThem() throws Exception {
        Golden.check(SampleScenarios.ROOT.resolve("docs/scenario.schema.json"), JsonSchema.print());
    }

    @Test
    void when_pointsOfBuggifyChange_then_theirPageChangesWithThem() throws Exception {
        StringBuilder page = new StringBuilder("""
                # Legal, but rare

                Points of the cluster's code at which a simulation now and then takes a way that any cluster takes sometimes. Every promise holds all the same.

                ```sh
                ./biplane run scenarios/faults/standard.yaml --seed 7 --set buggify=drawn
                ./biplane run scenarios/faults/standard.yaml --seed 7 --set buggify=log.cut_early,lease.moves
                ```

                The key `buggify` of a scenario says which points are active: `none` (the default), `drawn` (a quarter of them, by the seed), `all`, or their names. A [swarm](swarm.md) draws them for half of its seeds, and its summary says in how many runs each was active, and fired; what fires in the set-up, or before the mark of `--from`, does not count there, but for `raft.small_messages` and `journal.snapshot_early`, which last from the start of a replica on.
                [`biplane shrink`](debugging.md#shrink) leaves out those that a failure does not need.
                In a swarm each point is active with one seed in eight. [`small-constants`](../scenarios/faults/small-constants.yaml) names those that shrink constants, so that each of its runs cuts logs, compacts and replays journals, and sends a snapshot.

                An active point fires by its own chance each time the code passes it. Those that can cost a range its lease or its leader rest from a `heal` of everything, or a quiet window, until the next fault. This page is generated (`-Dgolden.rewrite=true`).

                | point | chance | what happens |
                | --- | --- | --- |
                """);
        for (BuggifyPoint point : BuggifyPoint.values()) {
            page.append(String.format(
                    Locale.ROOT,
                    "| `%s` | %.0f%% | %s |%n",
                    point.word(),
                    100 * point.chance(),
                    point.summary() + (point.isDisruptive() ? "; rests when all is healed" : "")));
        }
        Golden.check(SampleScenarios.ROOT.resolve("docs/buggify.md"), page.toString());
    }
}
