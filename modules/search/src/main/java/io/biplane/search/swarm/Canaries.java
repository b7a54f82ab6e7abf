package io.biplane.search.swarm;

import io.biplane.runner.api.Canary;
import io.biplane.runner.canary.Planting;
import io.biplane.runner.swarm.CanaryRun;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.SeedRun;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes runs of a swarm that held again, with a violation in them that has to be found.
 *
 * @param workers make them
 * @param jobOf makes a run's job again
 */
public record Canaries(Workers workers, Function<SwarmRun, Workers.Job> jobOf) {
    /**
     * One in the history of each file that allows it, as each has checks of its own, and one for
     * the invariants, which all have in common; fewer when nothing held, or all is over.
     */
    public List<CanaryRun> of(Swarm swarm) {
        List<CanaryRun> made = new ArrayList<>();
        for (Swarm.File file : swarm.files()) {
            if (Planting.load(file.header().first()).isPresent()) {
                plant(Canary.HISTORY, swarm.only(file)).ifPresent(made::add);
            }
        }
        plant(Canary.INVARIANT, swarm).ifPresent(made::add);
        return made;
    }

    private Optional<CanaryRun> plant(Canary canary, Swarm swarm) {
        Optional<SwarmRun> held = swarm.runs().stream()
                .filter(run -> run.verdict() == SwarmRun.Verdict.HELD)
                .findFirst();
        return held.isPresent() ? plant(canary, held.get()) : Optional.empty();
    }

    private Optional<CanaryRun> plant(Canary canary, SwarmRun held) {
        Workers planting = new Workers(
                (request, observer) -> workers.engine().run(request.with(canary), observer),
                workers.isOver(),
                workers.nanos(),
                workers.seedBudgetNanos());
        return planting.one(jobOf.apply(held))
                .map(run -> new CanaryRun(
                        canary, held, run.run().map(SeedRun::failures).orElse(List.of())));
    }
}
