package io.biplane.testbed.replication;

import io.biplane.base.key.Timestamp;
import io.biplane.recovery.restore.RestorePlan;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.StoredTables;
import io.biplane.testbed.replication.ClientLedger.Ended;
import io.biplane.testbed.result.RestoreCourse;
import io.biplane.testbed.result.StreamCourse.Completion;
import io.biplane.testbed.result.StreamCourse.Failover;
import io.biplane.testbed.result.StreamCourse.LostWrite;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Measures the restores that move clients, from the clients' operations. A write is lost if it
 * committed after the time of the restored backup. Instants count from the run's zero.
 */
@NullMarked
public final class RestoreAudit {
    private final SimClusters clusters;

    /** In the order in which they began. */
    private final List<Restore> restores = new ArrayList<>();

    /** @param backupTime the state that was restored, by the clock of the backup's source */
    private record End(long atNanos, Timestamp backupTime) {}

    /** One firing of a step. */
    public final class Restore {
        private final String step;
        private final String to;
        private final List<String> loads;
        private final long beganAtNanos;
        private final long downNanos;

        /** Empty unless it has succeeded. */
        private Optional<End> end = Optional.empty();

        private Restore(
                String step, String to, List<String> loads, long beganAtNanos, long downNanos) {
            this.downNanos = downNanos;
            this.step = step;
            this.to = to;
            this.loads = loads;
            this.beganAtNanos = beganAtNanos;
        }

        /**
         * Notes that it has succeeded, and that the clients' address changes.
         *
         * @param isOwnJob by a job's id
         */
        public void succeeded(long atNanos, LongPredicate isOwnJob) {
            StoredTables stores = clusters.of(to).storedTables();
            end = stores.tenantOf(clusters.within(to)).stream()
                    .flatMap(tenant -> stores.values(JobTable.span(tenant)).entrySet().stream()
                            .map(row -> new JobTable(tenant).read(row.getKey(), row.getValue())))
                    .filter(job -> job.spec().type().equals("RESTORE") && isOwnJob.test(job.id()))
                    .map(job -> new End(atNanos, RestorePlan.of(job).time()))
                    .findFirst();
        }

        private long endedAtNanos() {
            return end.map(End::atNanos).orElse(Long.MAX_VALUE);
        }

        private boolean hasAnswered(Ended operation) {
            return operation.doneAtNanos() > endedAtNanos()
                    && clusters.of(to).has(operation.gateway())
                    && operation.address().equals(clusters.addressOf(to));
        }
    }

    public RestoreAudit(SimClusters clusters) {
        this.clusters = clusters;
    }

    /**
     * Notes that a step begins to restore into a virtual cluster, for the clients of some loads.
     *
     * @param downNanos for how long the cluster of those loads has been down
     */
    public Restore begin(String step, String to, List<String> loads, long atNanos, long downNanos) {
        Restore restore = new Restore(step, to, loads, atNanos, downNanos);
        restores.add(restore);
        return restore;
    }

    /** @param zeroWallNanos what a true clock showed at the run's zero */
    public List<RestoreCourse> courses(ClientLedger ledger, long zeroWallNanos) {
        return restores.stream()
                .map(restore -> new RestoreCourse(
                        restore.step, restore.to, failover(restore, ledger, zeroWallNanos)))
                .toList();
    }

    private Failover failover(Restore restore, ClientLedger ledger, long zeroWallNanos) {
        List<Ended> operations = ledger.of(restore.loads).stream()
                .filter(one -> restores.stream()
                        .noneMatch(later -> later.endedAtNanos() > restore.endedAtNanos()
                                && later.endedAtNanos() < one.doneAtNanos()
                                && later.loads.contains(one.load())))
                .toList();
        ClientWaits waits = new ClientWaits(operations, restore::hasAnswered);
        List<Ended> writes = operations.stream()
                .filter(one -> one.committedAt().isPresent() && !restore.hasAnswered(one))
                .toList();
        long timeNanos = restore.end
                .map(end -> end.backupTime().wallNanos() - zeroWallNanos)
                .orElse(0L);
        return new Failover(
                restore.beganAtNanos,
                timeNanos,
                restore.end.map(end -> {
                    List<LostWrite> lost = writes.stream()
                            .filter(write ->
                                    write.committedAt().orElseThrow().isAfter(end.backupTime()))
                            .map(Ended::asLost)
                            .toList();
                    return new Completion(
                            end.atNanos(),
                            writes.size(),
                            lost,
                            waits.rpoNanos(
                                    timeNanos, restore.beganAtNanos, restore.downNanos, lost));
                }),
                waits.longestOutage(restore.loads),
                restore.end.map(end ->
                        waits.handover(restore.beganAtNanos, end.atNanos(), Long.MAX_VALUE)));
    }
}
