package io.biplane.kernel.host;

import org.jspecify.annotations.NullMarked;

/** The CPU time that one user of a machine has had and has waited for. It outlives processes. */
@NullMarked
public final class CpuAccount {
    private String name;
    private long busyNanos;
    private long waitedNanos;
    private long waitCount;

    public CpuAccount(String name) {
        this.name = name;
    }

    /** As reports show it. */
    public String name() {
        return name;
    }

    public void rename(String shown) {
        name = shown;
    }

    /** Time for which its tasks have occupied a core, at the machine's speed then. */
    public long busyNanos() {
        return busyNanos;
    }

    public void addBusy(long nanos) {
        busyNanos += nanos;
    }

    /** The sum of its waits. */
    public long waitedNanos() {
        return waitedNanos;
    }

    /** The number of its waits, including those of no length. */
    public long waitCount() {
        return waitCount;
    }

    public void addWait(long nanos) {
        waitedNanos += nanos;
        waitCount++;
    }
}
