package io.biplane.recovery.progress;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sqlserver.job.JobContext;
import io.biplane.sqlserver.record.JobProgress;

import java.util.function.Supplier;

/** Stores the progress of one attempt at a job. */
public final class Checkpoints {
    /**
     * A checkpoint is due when the steps since the last are this share of all. Our choice: the
     * state grows with each step, so storing it after each would cost quadratic time.
     */
    private static final int STEPS_PER_UNSAVED = 16;

    private final JobContext job;
    private final Supplier<byte[]> state;
    private final double fractionAtStart;
    private final int pieceCount;

    private int finishedCount;
    private int stepCount;
    private int unsavedCount;

    /**
     * Starts from the job's last checkpoint.
     *
     * @param pieceCount the pieces that are left for this attempt
     * @param state encodes all that is done so far
     */
    public Checkpoints(JobContext job, int pieceCount, Supplier<byte[]> state) {
        this.job = job;
        this.state = state;
        this.fractionAtStart = job.record().progress().fraction();
        this.pieceCount = pieceCount;
    }

    /**
     * Notes that the state has advanced, and stores it if that is due.
     *
     * @param endsPiece whether the step was the last of its piece
     */
    public Promise<Unit> step(boolean endsPiece) {
        finishedCount += endsPiece ? 1 : 0;
        stepCount++;
        unsavedCount++;
        return unsavedCount > stepCount / STEPS_PER_UNSAVED ? save() : Promise.done();
    }

    /** Stores the state. It fails if the job was paused, canceled or adopted. */
    public Promise<Unit> save() {
        unsavedCount = 0;
        // One more, for the manifest or the descriptors.
        double share = finishedCount / (pieceCount + 1.0);
        return job.checkpoint(
                new JobProgress(fractionAtStart + (1 - fractionAtStart) * share, "", state.get()));
    }
}
