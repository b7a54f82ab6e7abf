package io.biplane.sqlserver.record;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

import java.util.Map;
import java.util.Optional;

/**
 * What a row of {@code system.tenants} records about replication. Source: CockroachDB
 * {@code mtinfopb.ProtoInfo}.
 *
 * @param ingestionJob the job that replicates into the virtual cluster; 0 if there is none
 * @param prior set by a failover
 * @param readerOf the standby virtual cluster whose tables this one reads
 */
@NullMarked
public record TenantReplication(
        long ingestionJob, Optional<Prior> prior, Optional<TenantId> readerOf) {
    public static final TenantReplication NONE =
            new TenantReplication(0, Optional.empty(), Optional.empty());

    private static final String INGESTION_JOB = "ingestion_job";
    private static final String PRIOR = "prior";
    private static final String READER_OF = "reader_of";

    /**
     * The virtual cluster that this one was a copy of.
     *
     * @param sourceCluster the id of the source's cluster
     * @param asOf the failover time, up to which the two are equal
     * @param activatedAt when the failover finished, on this cluster's clock
     */
    public record Prior(
            String sourceCluster, TenantId sourceTenant, Timestamp asOf, Timestamp activatedAt) {
        private String text() {
            return String.join(
                    " ",
                    sourceCluster,
                    String.valueOf(sourceTenant.value()),
                    text(asOf),
                    text(activatedAt));
        }

        private static String text(Timestamp time) {
            return time.wallNanos() + " " + time.logical();
        }

        private static Prior parse(String text) {
            String[] words = text.split(" ", -1);
            return new Prior(
                    words[0],
                    tenant(words[1]),
                    new Timestamp(Long.parseLong(words[2]), Integer.parseInt(words[3])),
                    new Timestamp(Long.parseLong(words[4]), Integer.parseInt(words[5])));
        }
    }

    public boolean hasIngestionJob() {
        return ingestionJob != 0;
    }

    public TenantReplication withIngestionJob(long job) {
        return new TenantReplication(job, prior, readerOf);
    }

    public TenantReplication withPrior(Prior source) {
        return new TenantReplication(ingestionJob, Optional.of(source), readerOf);
    }

    public TenantReplication withReaderOf(TenantId standby) {
        return new TenantReplication(ingestionJob, prior, Optional.of(standby));
    }

    /** Adds the fields that are set to a row's optional cells. */
    void write(Map<String, String> cells) {
        if (hasIngestionJob()) {
            cells.put(INGESTION_JOB, String.valueOf(ingestionJob));
        }
        prior.ifPresent(source -> cells.put(PRIOR, source.text()));
        readerOf.ifPresent(standby -> cells.put(READER_OF, String.valueOf(standby.value())));
    }

    static TenantReplication read(Map<String, String> cells) {
        return new TenantReplication(
                Long.parseLong(cells.getOrDefault(INGESTION_JOB, "0")),
                Optional.ofNullable(cells.get(PRIOR)).map(Prior::parse),
                Optional.ofNullable(cells.get(READER_OF)).map(TenantReplication::tenant));
    }

    private static TenantId tenant(String id) {
        return new TenantId(Long.parseLong(id));
    }
}
