package io.biplane.kv.api;

import org.jspecify.annotations.NullMarked;

/** How a node latches, admits and authorizes a {@link KvRequest}. Each request names its row. */
@NullMarked
public enum RequestTraits {
    ROW_READ(Latch.READ, Priority.NORMAL, Access.OWNER_OR_READER),
    ROW_WRITE(Latch.WRITE, Priority.NORMAL, Access.OWNER),
    REFRESH(Latch.READ, Priority.NORMAL, Access.OWNER),
    RANGE_READ(Latch.READ, Priority.HIGH, Access.OWNER_OR_READER),
    RANGE_CHANGE(Latch.RANGE, Priority.HIGH, Access.OWNER),
    BULK_READ(Latch.WAIT_ONLY, Priority.LOW, Access.OWNER_OR_READER),
    BULK_WRITE(Latch.WRITE, Priority.LOW, Access.OWNER),
    /** An incremental backup would miss what a virtual cluster wrote in the past. */
    HISTORY_REWRITE(Latch.WRITE, Priority.LOW, Access.SYSTEM),
    /** The closed timestamp accounts for writes in flight, so it needs no latch. */
    FEED(Latch.NONE, Priority.NORMAL, Access.OWNER),
    FENCE(Latch.WRITE, Priority.NORMAL, Access.SYSTEM),
    TXN_RECORD(Latch.TXN_RECORD, Priority.HIGH, Access.OWNER),
    INTENTS(Latch.WRITE, Priority.HIGH, Access.OWNER),
    LOCKS(Latch.NONE, Priority.HIGH, Access.OWNER);

    /** What a request latches while it is evaluated. */
    public enum Latch {
        NONE,
        /** Its span, shared with other readers. */
        READ,
        /**
         * Waits for earlier writes of its span, but later ones do not wait for it: the timestamp
         * cache has its read time, so they lie above that.
         */
        WAIT_ONLY,
        /** Its span, exclusively. */
        WRITE,
        /** The record of its transaction, exclusively. */
        TXN_RECORD,
        /** All keys of the range, exclusively. */
        RANGE
    }

    /** Its place in admission control, before its keys and transaction are considered. */
    public enum Priority {
        HIGH,
        NORMAL,
        LOW
    }

    /** Who may send it. The system virtual cluster always may. */
    public enum Access {
        SYSTEM,
        /** The virtual cluster that owns its keys. */
        OWNER,
        /** The owner, or the owner's reader virtual cluster. */
        OWNER_OR_READER
    }

    private final Latch latch;
    private final Priority priority;
    private final Access access;

    RequestTraits(Latch latch, Priority priority, Access access) {
        this.latch = latch;
        this.priority = priority;
        this.access = access;
    }

    public Latch latch() {
        return latch;
    }

    public Priority priority() {
        return priority;
    }

    public Access access() {
        return access;
    }
}
