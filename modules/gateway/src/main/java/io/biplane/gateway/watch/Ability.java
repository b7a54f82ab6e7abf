package io.biplane.gateway.watch;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.keys.TenantKeys;

import java.util.Optional;

/**
 * Something that a plane may or may not be able to do right now, and the request that probes it.
 *
 * <p>A write probe deletes a fixed key that no row has. That takes latches, the lease and a Raft
 * quorum like any write, and leaves nothing that a statement can see.
 */
public enum Ability {
    READ("read"),
    WRITE("write"),
    LOG_IN("log in"),
    CHANGE_SCHEMA("change a schema"),
    CHANGE_SETTING("change a setting"),
    /** Probed in the system virtual cluster only. */
    CREATE_VIRTUAL_CLUSTER("create a virtual cluster");

    /**
     * No system table has this id. Its keys are in the range of the catalog, the settings and the
     * list of virtual clusters, which does not split, and conflict with no transaction on them.
     */
    private static final long PROBE_TABLE_ID = 99;

    private final String label;

    Ability(String label) {
        this.label = label;
    }

    /** Completes "can …". */
    public String label() {
        return label;
    }

    /** Empty for a login, which reads the users. */
    Optional<KvRequest> request(TenantId tenant) {
        // Before the first index of the first table.
        Key inTable = TenantKeys.index(tenant, TenantKeys.FIRST_USER_TABLE_ID, 0);
        return switch (this) {
            // Its own key, or it would wait for the latch of a write probe that hangs.
            case READ -> Optional.of(new KvRequest.Get(inTable.next()));
            case WRITE -> Optional.of(new KvRequest.Delete(inTable));
            case LOG_IN -> Optional.empty();
            case CHANGE_SCHEMA, CHANGE_SETTING, CREATE_VIRTUAL_CLUSTER ->
                Optional.of(
                        new KvRequest.Delete(TenantKeys.index(tenant, PROBE_TABLE_ID, ordinal())));
        };
    }
}
