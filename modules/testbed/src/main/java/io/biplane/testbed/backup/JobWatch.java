package io.biplane.testbed.backup;

import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.record.JobStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Follows the jobs of all clusters by their state changes. */
public final class JobWatch {
    /** The latest attempt of each unfinished job, oldest first. */
    private final List<Attempt> running = new ArrayList<>();

    private final Set<Long> started = new TreeSet<>();

    /** @param generation of the host when the attempt began */
    private record Attempt(long job, String type, Host host, long generation) {}

    public JobWatch(Simulation simulation) {
        simulation.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed) {
                onChange(changed, simulation);
            }
        });
    }

    private void onChange(TraceEvent.StateChanged changed, Simulation simulation) {
        if (changed.change() instanceof SqlServerChange.JobStarted start) {
            Host host = simulation.host(changed.host());
            started.add(start.job());
            running.removeIf(attempt -> attempt.job() == start.job());
            running.add(new Attempt(start.job(), start.type(), host, host.generation()));
        } else if (changed.change() instanceof SqlServerChange.JobStatusChanged status
                && !status.status().equals(JobStatus.REVERTING.word())) {
            running.removeIf(attempt -> attempt.job() == status.job());
        }
    }

    /** The machine whose process runs the newest attempt of a job of that type. */
    public Optional<String> coordinator(String type) {
        return coordinator(attempt -> attempt.type().equals(type));
    }

    /** The machine whose process runs that job. */
    public Optional<String> coordinator(long job) {
        return coordinator(attempt -> attempt.job() == job);
    }

    private Optional<String> coordinator(Predicate<Attempt> isMeant) {
        return running.stream()
                .filter(isMeant)
                .filter(attempt -> attempt.host().isRunning()
                        && attempt.host().generation() == attempt.generation())
                .reduce((older, newer) -> newer)
                .map(attempt -> attempt.host().name());
    }

    /** The ids of the jobs that have started so far. */
    public Set<Long> started() {
        return new TreeSet<>(started);
    }
}
