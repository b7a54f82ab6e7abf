package io.biplane.kernel.cpu;

import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.fault.HostFaults;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.CpuAccount;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.loop.LoopProcess;
import io.biplane.kernel.loop.Outbox;
import io.biplane.kernel.queue.SimEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A machine's cores. A task occupies a core for what it was charged; what it sends leaves when that
 * time has passed; when all cores are busy, tasks queue, and so overload shows up as latency. An
 * actor occupies one core at most: what it does next waits until what it does is done, even if
 * other cores are free.
 *
 * <p>Until something is charged, tasks run straight through (the fast path). In the very first task
 * of a machine that charges, what it sent before the charge has left already; from then on outputs
 * are always held until the task's end is known.
 *
 * <p>A long task is preempted: after each {@link Cores#TIME_SLICE_NANOS} of its work, any task that
 * waits for a core goes first.
 *
 * <p>A process may install a {@link Cores.Gate}. While the machine is overloaded, the tasks of
 * gated actors wait there, and get a core when no other task wants it.
 *
 * <p>{@linkplain #background Background work} shares each core with the tasks, without events.
 *
 * <p>Owner object of a machine's CPU state, hence more fields than usual.
 */
public final class Cpu {
    /** Boxes kept for the next tasks: as many as tasks that are usually at work on one machine. */
    private static final int EMPTY_BOXES_MAX = 64;

    /**
     * Slowed work that takes longer is done in slices of this length, each at the speed of its
     * beginning, so that it does not outlast its fault. Our choice: the period of Linux's CFS
     * bandwidth control.
     */
    private static final long SLICE_NANOS = 100_000_000L;

    /**
     * The gate gets a turn after this much nominal work of other tasks, so that they cannot starve
     * it. It must exceed the direct work that one turn causes, or the queue forms in the mailboxes
     * of shared actors instead. Our choice.
     */
    private static final long WORK_PER_TURN_NANOS = 1_000_000L;

    private final EventLoop loop;
    private final HostFaults faults;
    private final int cores;
    private final CostModel costs;
    /** Boxes to be used again, as every task needs one. */
    private final ArrayDeque<Outbox> emptyBoxes = new ArrayDeque<>();

    /** Tasks that have begun: about as many as cores, so they are searched one by one. */
    private final ArrayList<Completion> inProgress = new ArrayList<>();

    private final ArrayDeque<Queued> backlog = new ArrayDeque<>();
    private final List<SimEvent> heldTimers = new ArrayList<>();
    private final List<Completion> heldCompletions = new ArrayList<>();

    /** True while tasks may run straight through. */
    private boolean plain;
    /** Whether anything was charged since the machine was made; outputs are held from then on. */
    private boolean modelled;

    /**
     * True while a process boots: its tasks run straight through, their work is settled at the end.
     */
    private boolean booting;

    /** From the boot of a process until its end. */
    private boolean hasProcess;

    private final QueueTimes queueTimes = new QueueTimes();

    private final Saturation saturation = new Saturation();
    private final TreeMap<Long, CpuAccount> accounts = new TreeMap<>();
    private final GateVisit gateVisit = new GateVisit();

    /** Null while the process has none. */
    private Cores.Gate gate;
    /** Nominal work that has gone ahead of the gate's and has not been made up for. */
    private long overtakingNanos;
    /** The task that runs; null between tasks. */
    private Runnable running;
    /** Whether the running task is to run again once its work is done. */
    private boolean isRunningWanted;
    /** Whose the running task is; null for the machine's own. */
    private CpuAccount runningAccount;

    private int busyCores;
    /** Virtual instant since when the machine is paused; -1 when it is not. */
    private long pausedAtNanos = -1;
    /** What the faults leave of it. */
    private Capacity capacity;
    /** Nominal work charged to the running task so far. */
    private long chargedNanos;
    /** Time for which tasks occupied a core since the machine was made, at its speed then. */
    private long busyTotalNanos;

    private final BackgroundWork background = new BackgroundWork();

    /**
     * A CPU with {@code cores} cores, at least 1.
     *
     * @param faults of its machine; it is slow and stands still as they say
     */
    public Cpu(EventLoop loop, HostFaults faults, int cores, CostModel costs) {
        if (cores < 1) {
            throw new IllegalArgumentException("cores must be at least 1, is " + cores);
        }
        this.loop = loop;
        this.faults = faults;
        this.cores = cores;
        this.capacity = new Capacity(cores, 1);
        this.costs = costs;
        this.modelled = costs.taskNanos() > 0;
        this.plain = !modelled;
        faults.onChange(this::faultsChanged);
    }

    /**
     * How much work is done.
     *
     * @param cores that take tasks, at least 1
     * @param slowFactor work takes this many times its nominal time; 2 is half as fast
     */
    private record Capacity(int cores, double slowFactor) {}

    /** What waits for a core: a task that has not begun, or one that was preempted. */
    private sealed interface Queued permits Waiting, Completion {}

    private record Waiting(LoopProcess process, Runnable task, long sinceNanos, long cause)
            implements Queued {}

    /** What the kernel itself charges on this machine. */
    public CostModel costs() {
        return costs;
    }

    /** How many tasks run at once while no core is lost. */
    public int cores() {
        return cores;
    }

    /** How many run at once now: what all {@link HostFault.LostCores} leave, at least 1. */
    public int workingCores() {
        return capacity.cores();
    }

    /**
     * Gives a share of each working core to work that is not simulated, while a process runs and is
     * not paused. A task holds its core {@code 1 / (1 - share)} times as long, so the machine is
     * overloaded when tasks want more than the rest. The work has no account, and no gate holds it.
     *
     * @param share at least 0, and below 1
     */
    public void background(double share) {
        background.share(share, loop.nowNanos());
    }

    private void updateBackground() {
        background.runsOn(hasProcess && !isPaused() ? workingCores() : 0, loop.nowNanos());
    }

    /** See {@link Cores#isOverloaded}. */
    public boolean isOverloaded() {
        return saturation.isOverloaded(loop.nowNanos());
    }

    /** See {@link Cores#account}. */
    public CpuAccount account(long id) {
        return accounts.computeIfAbsent(id, first -> new CpuAccount("id " + id));
    }

    /** In the order of their ids. */
    public List<CpuAccount> accounts() {
        return List.copyOf(accounts.values());
    }

    /** See {@link Cores#runActorAs}. */
    public void runActorAs(CpuAccount account, Cores.Lane lane) {
        TaskOwner owner = TaskOwner.of(running);
        if (owner != null) {
            owner.account = account;
            owner.lane = lane;
        }
        runningAccount = account;
    }

    /** See {@link Cores#runTaskAs}. */
    public void runTaskAs(CpuAccount account) {
        runningAccount = account;
    }

    /** See {@link Cores#gate}. */
    public void gate(Cores.Gate installed) {
        gate = installed;
    }

    /** See {@link Cores#turn}. */
    public Runnable turn(LoopProcess process, Runnable work) {
        return turn(new Waiting(process, work, loop.nowNanos(), loop.causes().now()));
    }

    private Runnable turn(Waiting held) {
        return () -> {
            loop.causes().now(held.cause());
            start(held.process(), held.task(), held.sinceNanos(), true);
        };
    }

    /** Tasks that wait for a core, outside the gate. */
    public int backlogCount() {
        return backlog.size();
    }

    /** Cores at work now. */
    public int busyCores() {
        return busyCores;
    }

    /**
     * Time for which tasks occupied a core since the machine was made, in nanoseconds; of all cores
     * together. A task, or a slice of a slowed one, counts whole as soon as it has begun.
     * Background work is included.
     */
    public long busyTotalNanos() {
        return busyTotalNanos + background.busyNanos(loop.nowNanos());
    }

    /**
     * How many times its nominal time work takes now: what all {@link HostFault.SlowCpu} come to.
     */
    public double slowFactor() {
        return capacity.slowFactor();
    }

    private void faultsChanged() {
        double factor = 1;
        for (HostFault.SlowCpu slow : faults.of(HostFault.SlowCpu.class)) {
            factor *= slow.factor();
        }
        factor = Math.max(HostFault.FACTOR_MIN, Math.min(HostFault.FACTOR_MAX, factor));
        int working = cores;
        for (HostFault.LostCores lost : faults.of(HostFault.LostCores.class)) {
            working = Math.max(1, working - lost.count());
        }
        Capacity before = capacity;
        capacity = new Capacity(working, factor);
        if (working != before.cores()) {
            loop.trace().fault(loop.nowNanos(), faults.host(), "cpu.cores", "" + working);
            saturation.update(busyCores >= working, loop.nowNanos());
            work();
        }
        if (factor != before.slowFactor()) {
            loop.trace().fault(loop.nowNanos(), faults.host(), "cpu.slow", "" + factor);
        }
        boolean pauses = faults.any(HostFault.Pause.class);
        if (pauses && !isPaused()) {
            loop.trace().fault(loop.nowNanos(), faults.host(), "host.pause", "");
            pause();
        } else if (!pauses && isPaused()) {
            loop.trace().fault(loop.nowNanos(), faults.host(), "host.resume", "");
            resume();
        }
        updateBackground();
    }

    /** Charges work to the running task. */
    public void charge(long nanos) {
        if (nanos < 0) {
            throw new IllegalArgumentException("charge must not be negative, is " + nanos);
        }
        chargedNanos += nanos;
    }

    /**
     * CPU time of the running task so far, at this machine's speed; of a slowed one no more than
     * its first slice, since nobody knows yet how fast the rest will go.
     */
    public long taskElapsedNanos() {
        return chargedNanos == 0 ? 0 : sliceNanos(chargedNanos);
    }

    /**
     * How long the running task had waited before it began: for a core, or for its own actor's
     * work.
     */
    public long taskQueuedNanos() {
        return queueTimes.queuedNanos();
    }

    /** Whether the running task has waited in the gate. */
    public boolean wasTaskHeld() {
        return queueTimes.wasHeld();
    }

    /** How long so much nominal work takes at the present speed. */
    public long scaled(long nanos) {
        double factor = stretch();
        return factor == 1 ? nanos : (long) (nanos * factor);
    }

    /** How many times its nominal time work holds a core. */
    private double stretch() {
        return slowFactor() * background.stretch();
    }

    /** How long the next slice of so much nominal work takes; never less than at full speed. */
    private long sliceNanos(long workNanos) {
        return Math.min(scaled(workNanos), Math.max(workNanos, SLICE_NANOS));
    }

    /** Runs a task now or when a core is free. */
    public void run(LoopProcess process, Runnable task) {
        if (booting) {
            runTask(process, task);
        } else if (plain) {
            queueTimes.begins(0, false);
            runTask(process, task);
            if (chargedNanos != 0) {
                settle(process, task, null);
            }
        } else if (!waitsForItself(task)) {
            long sinceNanos = queueTimes.takeWantedSince(task, loop.nowNanos());
            long cause = loop.causes().now();
            if (!hasFreeCore() || !backlog.isEmpty()) {
                backlog.add(new Waiting(process, task, sinceNanos, cause));
            } else if (!isTakenByGate(process, task, sinceNanos, cause)) {
                start(process, task, sinceNanos, false);
            }
        }
        visitGateSoon();
    }

    private boolean hasFreeCore() {
        return !isPaused() && busyCores < workingCores();
    }

    private void runTask(LoopProcess process, Runnable task) {
        TaskOwner owner = TaskOwner.of(task);
        running = task;
        runningAccount = owner == null ? null : owner.account;
        CpuAccount waiter =
                runningAccount != null && owner.lane != Cores.Lane.DIRECT ? runningAccount : null;
        loop.runTask(process, task);
        running = null;
        if (waiter != null) {
            waiter.addWait(queueTimes.queuedNanos() + background.partOf(scaled(chargedNanos)));
        }
    }

    private boolean isTakenByGate(LoopProcess process, Runnable task, long sinceNanos, long cause) {
        TaskOwner owner = gate != null && isOverloaded() ? TaskOwner.of(task) : null;
        return owner != null
                && owner.lane != Cores.Lane.DIRECT
                && gate.hold(
                        owner.account,
                        owner.lane,
                        turn(new Waiting(process, task, sinceNanos, cause)));
    }

    private boolean isGateWaiting() {
        return gate != null && !gate.isEmpty();
    }

    private void visitGateSoon() {
        if (isGateWaiting() && hasFreeCore() && !gateVisit.isQueued()) {
            loop.at(loop.nowNanos(), gateVisit);
        }
    }

    /** An event, so that the tasks which become ready in this instant take the core first. */
    private final class GateVisit extends SimEvent {
        @Override
        public void fire() {
            if (isGateWaiting() && hasFreeCore() && startFromGate()) {
                visitGateSoon();
            }
        }
    }

    private boolean startFromGate() {
        Optional<Runnable> turn = gate.next();
        overtakingNanos = turn.isEmpty() ? 0 : Math.max(0, overtakingNanos - WORK_PER_TURN_NANOS);
        turn.ifPresent(Runnable::run);
        return turn.isPresent();
    }

    /**
     * Whether a mailbox that has mail is at work already. Then this CPU makes it ready when that
     * work is done, and the caller must not.
     */
    public boolean defers(Runnable mailbox) {
        if (mailbox == running && chargedNanos > 0 && !booting) {
            isRunningWanted = true;
            return true;
        }
        return waitsForItself(mailbox);
    }

    /**
     * Whether this very task, which is an actor's mailbox, occupies a core: then it is run again
     * once that work is done.
     */
    private boolean waitsForItself(Runnable task) {
        for (int i = 0; i < inProgress.size(); i++) {
            Completion completion = inProgress.get(i);
            if (completion.task == task) {
                if (completion.wantedSinceNanos < 0) {
                    completion.wantedSinceNanos = loop.nowNanos();
                }
                return true;
            }
        }
        return false;
    }

    /**
     * A process starts to boot on this machine: until {@link #booted} its tasks do not queue for
     * cores.
     */
    public void boots() {
        booting = true;
        hasProcess = true;
        updateBackground();
    }

    /** The process has booted; the work it was charged keeps a core busy from now on. */
    public void booted(LoopProcess process) {
        booting = false;
        runningAccount = null;
        if (chargedNanos != 0) {
            settle(process, null, null);
        }
    }

    private void start(LoopProcess process, Runnable task, long wantedAtNanos, boolean wasHeld) {
        queueTimes.begins(loop.nowNanos() - wantedAtNanos, wasHeld);
        Outbox outbox = emptyBoxes.isEmpty() ? new Outbox() : emptyBoxes.pollLast();
        chargedNanos = costs.taskNanos();
        loop.outbox(outbox);
        try {
            runTask(process, task);
        } finally {
            loop.outbox(null);
        }
        if (!wasHeld) {
            long firstNanos = Math.min(chargedNanos, Cores.TIME_SLICE_NANOS);
            overtakingNanos = isGateWaiting() ? overtakingNanos + firstNanos : 0;
        }
        settle(process, task, outbox);
    }

    private void settle(LoopProcess process, Runnable task, Outbox outbox) {
        long workNanos = chargedNanos;
        long busyNanos = taskElapsedNanos();
        boolean isWanted = isRunningWanted;
        chargedNanos = 0;
        isRunningWanted = false;
        if (!process.isAlive()) {
            busyTotalNanos += busyNanos - background.partOf(busyNanos);
            return;
        }
        if (busyNanos == 0) {
            if (isWanted) {
                loop.ready(process, task);
            }
            if (outbox != null) {
                release(process, outbox);
            }
            return;
        }
        modelled = true;
        plain = false;
        occupy(1);
        Completion completion = new Completion(process, task, outbox);
        completion.wantedSinceNanos = isWanted ? loop.nowNanos() : -1;
        inProgress.add(completion);
        completion.beginTimeSlice(workNanos);
    }

    /** Takes a core, or with -1 frees one. */
    private void occupy(int count) {
        busyCores += count;
        saturation.update(busyCores >= workingCores(), loop.nowNanos());
    }

    /** Lets a task's output go; its box is used again unless that failed half-way. */
    private void release(LoopProcess process, Outbox outbox) {
        if (!outbox.isEmpty()) {
            loop.runTask(process, outbox);
        }
        if (outbox.isEmpty() && emptyBoxes.size() < EMPTY_BOXES_MAX) {
            emptyBoxes.addLast(outbox);
        }
    }

    private final class Completion extends SimEvent implements Queued {
        private final LoopProcess process;
        /** What was run; null when it was a boot. */
        private final Runnable task;
        /** Holds what the task sent; null when that has left already. */
        private final Outbox outbox;
        /** Null for the machine's own work. */
        private final CpuAccount account = runningAccount;
        /** Since when the same actor has more to do; -1 while it has not. */
        private long wantedSinceNanos = -1;

        private long remainingNanos;
        /** Nominal work that is left when the slice under way is over. */
        private long workLeftNanos;
        /** Nominal work that is left when its time slice is over. */
        private long laterNanos;

        Completion(LoopProcess process, Runnable task, Outbox outbox) {
            this.process = process;
            this.task = task;
            this.outbox = outbox;
        }

        void beginTimeSlice(long workNanos) {
            laterNanos = Math.max(0, workNanos - Cores.TIME_SLICE_NANOS);
            workOn(workNanos - laterNanos);
        }

        private void workOn(long workNanos) {
            long nanos = sliceNanos(workNanos);
            workLeftNanos = nanos == scaled(workNanos) ? 0 : workNanos - (long) (nanos / stretch());
            long ownNanos = nanos - background.partOf(nanos);
            busyTotalNanos += ownNanos;
            if (account != null) {
                account.addBusy(ownNanos);
            }
            loop.at(loop.nowNanos() + nanos, this);
        }

        @Override
        public void fire() {
            if (isPaused()) {
                remainingNanos = loop.nowNanos() - pausedAtNanos;
                heldCompletions.add(this);
                return;
            }
            if (workLeftNanos > 0) {
                workOn(workLeftNanos);
                return;
            }
            occupy(-1);
            if (laterNanos > 0) {
                overtakingNanos = isGateWaiting() ? overtakingNanos + Cores.TIME_SLICE_NANOS : 0;
                backlog.add(this);
                work();
                return;
            }
            inProgress.remove(this);
            if (outbox != null) {
                release(process, outbox);
            }
            if (wantedSinceNanos >= 0) {
                queueTimes.resumes(task, wantedSinceNanos);
                loop.ready(process, task);
            }
            work();
        }

        @Override
        public boolean belongsTo(Object owner) {
            return owner == process;
        }
    }

    /** Starts waiting tasks while there are free cores. */
    private void work() {
        while (hasFreeCore()) {
            if (overtakingNanos >= WORK_PER_TURN_NANOS && isGateWaiting() && startFromGate()) {
                continue;
            }
            if (backlog.isEmpty()) {
                break;
            }
            Queued first = backlog.poll();
            if (first instanceof Completion preempted) {
                occupy(1);
                preempted.beginTimeSlice(preempted.laterNanos);
            } else if (first instanceof Waiting next
                    && next.process().isAlive()
                    && !isTakenByGate(
                            next.process(), next.task(), next.sinceNanos(), next.cause())) {
                loop.causes().now(next.cause());
                start(next.process(), next.task(), next.sinceNanos(), false);
            }
        }
        visitGateSoon();
        plain = !modelled && !isPaused() && backlog.isEmpty();
    }

    /** Whether the machine is paused, and has been since a virtual instant. */
    public boolean isPausedSince(long atNanos) {
        return isPaused() && pausedAtNanos <= atNanos;
    }

    /** Whether the machine is paused. */
    public boolean isPaused() {
        return pausedAtNanos >= 0;
    }

    /**
     * Freezes the machine's processes: no task runs, no timer fires, work in progress stands still.
     */
    private void pause() {
        pausedAtNanos = loop.nowNanos();
        plain = false;
    }

    /**
     * Lets the processes go on where they were; timers that came due meanwhile fire now, once each.
     */
    private void resume() {
        pausedAtNanos = -1;
        for (Completion completion : heldCompletions) {
            loop.at(loop.nowNanos() + completion.remainingNanos, completion);
        }
        heldCompletions.clear();
        for (SimEvent timer : heldTimers) {
            loop.at(loop.nowNanos(), timer);
        }
        heldTimers.clear();
        work();
    }

    /** Holds a timer back while the machine is paused; false when it is not. */
    public boolean holdTimer(SimEvent timer) {
        if (isPaused()) {
            heldTimers.add(timer);
            return true;
        }
        return false;
    }

    /**
     * The process on this machine ended: all cores are free, nothing waits. Its pauses end with it.
     */
    public void clear() {
        backlog.clear();
        queueTimes.clear();
        heldTimers.clear();
        heldCompletions.clear();
        inProgress.clear();
        busyCores = 0;
        saturation.update(false, loop.nowNanos());
        gate = null;
        overtakingNanos = 0;
        booting = false;
        chargedNanos = 0;
        isRunningWanted = false;
        pausedAtNanos = -1;
        plain = !modelled;
        hasProcess = false;
        updateBackground();
        faults.endAll(HostFault.Pause.class);
    }
}
