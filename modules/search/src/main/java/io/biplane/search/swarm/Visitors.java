package io.biplane.search.swarm;

import io.biplane.checker.history.Visible;
import io.biplane.clustered.coordinator.Results;
import io.biplane.clustered.coordinator.SwarmCoordinator;
import io.biplane.clustered.message.Json;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.ClusterSystem;
import io.biplane.clustered.system.HostPort;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CommandFailure;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Workers of other processes, while a swarm runs. What they found broken is run once more here: a
 * failure is confirmed by another machine.
 */
public final class Visitors implements Results, AutoCloseable {
    /** Of a frame, what is left to addresses and headers. Our choice. */
    private static final int ENVELOPE_BYTES = 8192;

    private final PrintStream err;
    private final Consumer<SwarmRun> receive;
    private final Consumer<SwarmRun> settle;
    private final AtomicBoolean isBroken;
    /** Settling may take a run's time, and an actor must not wait. */
    private final ExecutorService settling = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "biplane-settling");
        thread.setDaemon(true);
        return thread;
    });

    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final List<SwarmCoordinator> coordinators = new ArrayList<>();
    private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
    private final Set<String> refused = new ConcurrentSkipListSet<>();

    /**
     * Nobody yet.
     *
     * @param receive has a result safe before its worker is told so; takes no run's time
     * @param settle confirms and tells a result
     * @param isBroken becomes true when that failed: there is no use in going on
     */
    public Visitors(
            PrintStream err,
            Consumer<SwarmRun> receive,
            Consumer<SwarmRun> settle,
            AtomicBoolean isBroken) {
        this.err = err;
        this.receive = receive;
        this.settle = settle;
        this.isBroken = isBroken;
    }

    /** Reads the value of {@code --bind}. */
    public static HostPort address(String flag) {
        try {
            return HostPort.parse(flag);
        } catch (IllegalArgumentException wrong) {
            throw CommandFailure.usage("--bind: " + wrong.getMessage());
        }
    }

    /** Refuses a swarm in which no worker could take part, before it has a folder. */
    public static void check(HostPort bind, ToWorker.Order order) {
        int orderBytes = Json.write(order).getBytes(StandardCharsets.UTF_8).length;
        if (orderBytes > ClusterSystem.FRAME_BYTES_MAX - ENVELOPE_BYTES) {
            throw CommandFailure.usage("--bind: the files have " + orderBytes / 1024
                    + " KiB together, and a worker can be sent "
                    + (ClusterSystem.FRAME_BYTES_MAX - ENVELOPE_BYTES) / 1024
                    + "; make several swarms of them");
        }
        try {
            ClusterSystem.checkFree(bind);
        } catch (ClusterSystem.CannotListen taken) {
            throw CommandFailure.usage("--bind: " + taken.getMessage());
        }
    }

    /** Begins to listen; somebody may have taken the port since the {@link #check}. */
    public void invite(HostPort bind, SwarmCoordinator.Work work) {
        try {
            coordinators.add(SwarmCoordinator.start(bind, work, this));
        } catch (ClusterSystem.CannotListen taken) {
            throw CommandFailure.usage("--bind: " + taken.getMessage());
        }
        HostPort address = coordinators.get(0).address();
        tell("workers join with: " + ShellWord.biplane("worker", "--join", address));
        if (!address.isLoopback()) {
            tell("whoever reaches " + address
                    + " can take part and send results: let that be a network you trust");
        }
    }

    private void tell(String text) {
        err.print("biplane: " + text + "\n");
        err.flush();
    }

    @Override
    public void ended(int job, SwarmRun run) {
        guarded(() -> receive.accept(run));
        settling.execute(() -> guarded(() -> settle.accept(run)));
    }

    private void guarded(Runnable keeping) {
        try {
            keeping.run();
        } catch (RuntimeException failed) {
            failures.add(failed);
            isBroken.set(true);
        }
    }

    @Override
    public boolean hasLostAny() {
        return !failures.isEmpty();
    }

    @Override
    public void joined(String worker, int slots) {
        tell("worker " + worker + " joined, " + slots + (slots == 1 ? " run" : " runs")
                + " at a time");
    }

    @Override
    public void refused(String worker, String build) {
        // It asks until it has heard the answer.
        if (refused.add(worker)) {
            tell(Visible.line("worker " + worker + " is refused: its build is " + build
                    + ", this is " + BuildId.running() + "; start it from this one"));
        }
    }

    @Override
    public void left(String worker) {
        tell("worker " + worker + " is gone; what it had not finished is made by others");
    }

    @Override
    public void stopped() {
        if (!isClosing.get()) {
            failures.add(new IllegalStateException("the coordinator of workers failed, see above"));
            isBroken.set(true);
        }
    }

    /** Sends all home, and waits until what they sent is kept. */
    @Override
    public void close() {
        isClosing.set(true);
        coordinators.forEach(SwarmCoordinator::close);
        settling.shutdown();
        boolean isDone = false;
        while (!isDone) {
            try {
                isDone = settling.awaitTermination(1, TimeUnit.SECONDS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                isDone = true;
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }
}
