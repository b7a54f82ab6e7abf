package io.biplane.kv.api;

import org.jspecify.annotations.NullMarked;

/** What a batch holds of its node's admission control when it is handed to a replica. */
@NullMarked
public interface AdmissionSlot {
    /** Of a batch that bypasses admission control. */
    AdmissionSlot NONE = new AdmissionSlot() {
        @Override
        public void release() {}

        @Override
        public void onEvaluated(BatchReply reply) {}
    };

    /**
     * Returns the slot. The replica calls this in the task that takes the batch from its mailbox,
     * so no slot is held during a wait for a lease, latch, lock, disk or quorum. It may be
     * repeated.
     */
    void release();

    /** Reports a result, whose bytes the rate limiter charges. */
    void onEvaluated(BatchReply reply);
}
