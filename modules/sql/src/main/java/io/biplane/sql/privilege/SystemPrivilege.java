package io.biplane.sql.privilege;

import io.biplane.base.id.ClusterVersion;

import java.util.Arrays;
import java.util.List;

/**
 * A privilege on a whole virtual cluster. Sources: CockroachDB "Supported privileges";
 * docs/reference/cockroachdb-virtual-clusters.md §2, §6 and §10.
 */
public enum SystemPrivilege {
    BACKUP,
    CANCELQUERY,
    CONTROLJOB,
    CREATEDB,
    CREATELOGIN,
    CREATEROLE,
    EXTERNALCONNECTION,
    EXTERNALIOIMPLICITACCESS,
    MANAGEVIRTUALCLUSTER,
    MODIFYCLUSTERSETTING,
    REPLICATION,
    REPLICATIONDEST,
    REPLICATIONSOURCE,
    RESTORE,
    VIEWACTIVITY,
    VIEWCLUSTERSETTING,
    VIEWJOB,
    VIEWSYSTEMDATA;

    /** The release that divided REPLICATION into REPLICATIONSOURCE and REPLICATIONDEST. */
    private static final ClusterVersion DIVIDED = new ClusterVersion(25, 2);

    /** The names of those that a release has. */
    public static List<String> namesIn(ClusterVersion release) {
        return Arrays.stream(values())
                .filter(privilege -> privilege.in(release) == privilege)
                .map(SystemPrivilege::name)
                .toList();
    }

    /** The privilege that a release checks for this one. */
    public SystemPrivilege in(ClusterVersion release) {
        boolean isDivided = this == REPLICATIONSOURCE || this == REPLICATIONDEST;
        return isDivided && !release.isAtLeast(DIVIDED) ? REPLICATION : this;
    }

    /** Whether {@code held} has this privilege, or one that includes it. */
    public boolean isIn(PrivilegeSet held) {
        SystemPrivilege wider = switch (this) {
            case VIEWCLUSTERSETTING -> MODIFYCLUSTERSETTING;
            case VIEWJOB -> CONTROLJOB;
            case REPLICATIONSOURCE -> REPLICATION;
            default -> this;
        };
        return held.has(name()) || held.has(wider.name());
    }

    /** The message for a user who lacks it. */
    public String refusal(String user) {
        return "user " + user + " does not have " + this + " system privilege";
    }
}
