package io.biplane.runner.replication;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Timestamp;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.settings.registry.SettingNames;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.session.SystemTime;
import io.biplane.testbed.cluster.SimClusters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The text of the operator's statements. Virtual clusters have their full names, such as
 * {@code east.main}.
 */
public final class StreamSql {
    private static final String USER = "replicator";
    private static final String PASSWORD = "rehearsal";

    private final SimClusters clusters;
    private String user = USER;

    StreamSql(SimClusters clusters) {
        this.clusters = clusters;
    }

    /** For both clusters, because a failback makes the standby a source. */
    static List<String> userSetUp(ClusterVersion release) {
        return userSetUp(USER, PASSWORD, release);
    }

    /** Creates a user that a standby may log in as. */
    public static List<String> userSetUp(String name, String password, ClusterVersion release) {
        return List.of(
                "CREATE USER IF NOT EXISTS " + name + " WITH PASSWORD '" + password + "'",
                "GRANT SYSTEM " + SystemPrivilege.REPLICATIONSOURCE.in(release) + " TO " + name);
    }

    /** Names another user in the URIs of later statements. */
    public void logInAs(String name) {
        user = name;
    }

    /** A stream without options. */
    public String create(String standby, String source) {
        return "CREATE VIRTUAL CLUSTER IF NOT EXISTS " + name(standby) + " FROM "
                + replicationOf(source);
    }

    String create(StreamSpec stream) {
        List<String> options = new ArrayList<>();
        stream.retentionNanos().ifPresent(nanos -> options.add("RETENTION = " + interval(nanos)));
        stream.expirationWindowNanos()
                .ifPresent(nanos -> options.add("EXPIRATION WINDOW = " + interval(nanos)));
        if (stream.hasReader()) {
            options.add("READ VIRTUAL CLUSTER");
        }
        return create(stream.to(), stream.from())
                + (options.isEmpty() ? "" : " WITH " + String.join(", ", options));
    }

    /** {@code ALTER VIRTUAL CLUSTER} with an action such as {@code STOP SERVICE}. */
    public String alter(String virtualCluster, String action) {
        return "ALTER VIRTUAL CLUSTER " + name(virtualCluster) + " " + action;
    }

    /** @param time empty for the replicated time */
    public String complete(String standby, Optional<Timestamp> time) {
        return alter(
                standby,
                "COMPLETE REPLICATION TO "
                        + time.map(at -> "SYSTEM TIME '"
                                        + SystemTime.decimal(at).toPlainString() + "'")
                                .orElse("LATEST"));
    }

    public String startReplication(String standby, String source) {
        return alter(standby, "START " + replicationOf(source));
    }

    public String show(String virtualCluster) {
        return "SHOW VIRTUAL CLUSTER " + name(virtualCluster);
    }

    public String defaultTarget(String virtualCluster) {
        return "SET CLUSTER SETTING " + SettingNames.DEFAULT_TARGET + " = '"
                + clusters.addressOf(virtualCluster) + "'";
    }

    private String replicationOf(String source) {
        return "REPLICATION OF " + name(source) + " ON 'postgresql://" + user + ":" + PASSWORD + "@"
                + clusters.of(source).name() + ":26257?options=-ccluster%3Dsystem'";
    }

    /** Names of the scenario language have no quotes. */
    private String name(String virtualCluster) {
        return "\"" + clusters.addressOf(virtualCluster) + "\"";
    }

    private static String interval(long nanos) {
        return "'" + nanos / 1_000_000 + "ms'";
    }
}
