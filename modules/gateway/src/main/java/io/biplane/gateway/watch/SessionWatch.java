package io.biplane.gateway.watch;

import io.biplane.runner.LiveRun;
import io.biplane.testbed.cluster.SimClusters;

/** The measurements of one session. Create it before the clusters boot. */
public final class SessionWatch {
    private final LiveRun run;
    private final Traffic traffic;
    private final RangeHealth ranges;
    private final Probes probes;
    private final FaultLog faults;
    private final SqlActivity activity;
    private final Streams streams;
    private final Failovers failovers;

    public SessionWatch(LiveRun run) {
        this.run = run;
        this.traffic = new Traffic(run);
        this.ranges = new RangeHealth(run);
        this.probes = new Probes(run, ranges);
        this.faults = new FaultLog(run);
        this.activity = new SqlActivity(run);
        this.streams = new Streams(run);
        this.failovers = new Failovers(run, ranges, faults);
    }

    public LiveRun run() {
        return run;
    }

    public SimClusters clusters() {
        return run.clusters();
    }

    /** Virtual time since the session's zero. */
    public long nowNanos() {
        return run.sinceZeroNanos();
    }

    public Traffic traffic() {
        return traffic;
    }

    public RangeHealth ranges() {
        return ranges;
    }

    public Probes probes() {
        return probes;
    }

    public FaultLog faults() {
        return faults;
    }

    public SqlActivity activity() {
        return activity;
    }

    public Streams streams() {
        return streams;
    }

    public Failovers failovers() {
        return failovers;
    }
}
