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
                SampleScenarios.ROOT.resolve("docs/reference/scenario-reference.md"),
                ReferencePage.print());
    }

    @Test
    void when_keysChange_then_theCommittedSchemaChangesWithThem() throws Exception {
        Golden.check(SampleScenarios.ROOT.resolve("docs/scenario.schema.json"), JsonSchema.print());
    }

    @Test
    void when_pointsOfBuggifyChange_then_theirPageChangesWithThem() throws Exception {
        StringBuilder page = new StringBuilder("""
                # Buggify points

                A buggify point makes the cluster's code occasionally take a rare but legal path. All guarantees must still hold.

                ```sh
                ./biplane run scenarios/faults/standard.yaml --seed 7 --set buggify=drawn
                ./biplane run scenarios/faults/standard.yaml --seed 7 --set buggify=log.cut_early,lease.moves
                ```

                The scenario key `buggify` selects the active points: `none` (the default), `drawn` (a quarter of them, chosen by the seed), `all`, or their names.

                A [swarm](../swarm.md) uses `drawn` for half of its seeds, so each point is active with one seed in eight. Its summary counts the runs in which each point was active
                and fired. Firings during the set-up or before the mark of `--from` are not counted, except for `raft.small_messages` and `journal.snapshot_early`, which last for
                a replica's lifetime.
                [`biplane shrink`](../debugging.md#shrink) removes the points that a failure does not need.
                [`small-constants`](../../scenarios/faults/small-constants.yaml) activates the points that shrink constants, so that each of its runs truncates logs, compacts and
                replays journals, and sends a snapshot.

                An active point fires with its own probability each time the code reaches it. Points that can cost a range its lease or its leader are suspended from a `heal` of
                all faults, or a quiet window, until the next fault. This page is generated (`-Dgolden.rewrite=true`).

                | point | chance | what happens |
                | --- | --- | --- |
                """);
        for (BuggifyPoint point : BuggifyPoint.values()) {
            page.append(String.format(
                    Locale.ROOT,
                    "| `%s` | %.0f%% | %s |%n",
                    point.word(),
                    100 * point.chance(),
                    point.summary()
                            + (point.isDisruptive()
                                    ? "; suspended when all faults are healed"
                                    : "")));
        }
        Golden.check(SampleScenarios.ROOT.resolve("docs/reference/buggify.md"), page.toString());
    }
}
