package io.biplane.kvserver.allocator;

/** When counts of replicas or leases are worth a move. */
final class Balance {
    private Balance() {}

    /**
     * Whether the source has far more than the mean, or more than the mean while the target has far
     * less. The band around the mean absorbs moves that were decided on outdated counts.
     *
     * @param excess how much counts as far
     */
    static boolean isUneven(int source, int target, double mean, double excess) {
        return source > Math.ceil(mean + excess)
                || (source > mean && target < Math.floor(mean - excess));
    }
}
