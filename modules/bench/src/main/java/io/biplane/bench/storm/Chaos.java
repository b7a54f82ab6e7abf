package io.biplane.bench.storm;

/**
 * How hostile a run is; chances are per message, or per 100 ms for what happens to replicas and to
 * the group.
 *
 * @param loss chance that a message is lost
 * @param duplicate chance that it arrives twice
 * @param crash chance that a replica crashes
 * @param change chance that the operator proposes a membership change, a transfer, a compaction or
 *     a partition, or cuts a link
 * @param lag chance that one more link begins to lag, see {@link SlowLinks}
 * @param isAiming whether replicas also crash where something is half done, see
 *     {@link AimedCrashes}
 */
record Chaos(
        double loss, double duplicate, double crash, double change, double lag, boolean isAiming) {
    static final Chaos CALM = new Chaos(0, 0, 0, 0);
    /**
     * No membership changes: without pre-vote and stickiness a removed replica disturbs for ever
     * (§4.2.3).
     */
    static final Chaos CRASHING = new Chaos(0.05, 0.03, 0.03, 0);

    static final Chaos HOSTILE = new Chaos(0.05, 0.03, 0.03, 0.1);

    /** Replicas live long enough to lead again, and leaders change all the time. */
    static final Chaos RESTLESS = new Chaos(0.02, 0.03, 0.003, 0.4);

    /** Few crashes are blind, so that there are votes, writes and commits to aim at. */
    static final Chaos AIMED = new Chaos(0.02, 0.03, 0.003, 0.1, 0.15, true);

    /** With links that are all alike, and blind crashes alone. */
    Chaos(double loss, double duplicate, double crash, double change) {
        this(loss, duplicate, crash, change, 0, false);
    }

    /** The same without an operator. */
    Chaos withoutChanges() {
        return new Chaos(loss, duplicate, crash, 0, lag, isAiming);
    }
}
