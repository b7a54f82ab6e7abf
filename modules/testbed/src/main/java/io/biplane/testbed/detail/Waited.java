package io.biplane.testbed.detail;

/** What requests of operations waited for, and how often, to be counted over a run. */
public enum Waited {
    /** A replica could not serve yet. */
    LEASE,
    /** Earlier batches touched the same keys. */
    LATCH,
    /** A log write took long on its leaseholder. */
    DISK,
    /** A task had to queue for long. */
    PROCESSOR,
    /** A replica refused; the kv-client asked again. */
    RETRY
}
