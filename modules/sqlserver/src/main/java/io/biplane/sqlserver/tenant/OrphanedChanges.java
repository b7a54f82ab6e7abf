package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.kv.api.KvResponse;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sqlserver.job.SchemaChangeJobs;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.TreeMap;

/** Finds, in a server's poll, the tables whose pending schema change has no job. */
@NullMarked
final class OrphanedChanges {
    private final SchemaChangeJobs jobs;

    /** The version of each descriptor that has been looked at. */
    private final TreeMap<Key, Long> checked = new TreeMap<>();

    OrphanedChanges(SchemaChangeJobs jobs) {
        this.jobs = jobs;
    }

    /** @param changing see {@link OwnRows#changing} */
    void onPoll(List<KvResponse.Row> changing) {
        for (KvResponse.Row row : changing) {
            Long version = DescriptorCodec.version(row.value());
            if (version.equals(checked.put(row.key(), version))) {
                continue;
            }
            TableDescriptor table = DescriptorCodec.decode(row.value());
            if (table.change().isPresent()) {
                jobs.adoptIfOrphaned(table.id()).onComplete(outcome -> {
                    if (outcome instanceof Promise.Failure) {
                        checked.remove(row.key());
                    }
                });
            }
        }
    }
}
