package io.biplane.gateway.console;

import io.biplane.gateway.watch.Failovers.Pair;
import io.biplane.runner.LiveRun;
import io.biplane.runner.replication.StreamSql;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The SQL behind {@code \stream}. Virtual clusters have their full names. */
@NullMarked
public final class StreamStatements {
    /** The user of a session's streams, unless its scenario has streams and thus a user. */
    private static final String USER = "demo_replicator";

    private static final Bytes FILLER =
            Bytes.wrap("x".repeat(32).getBytes(StandardCharsets.US_ASCII));

    /**
     * That user's. No password has it, so nobody can log in at the session's real ports. Only
     * replication URIs, which stay inside the simulation, are accepted for it.
     */
    public static final ScramVerifier VERIFIER =
            new ScramVerifier(ScramVerifier.ITERATIONS, FILLER, FILLER, FILLER);

    private final LiveRun run;
    private final StreamSql sql;

    /** A statement for the system virtual cluster of a cluster. */
    public record Sql(SimCluster cluster, String text) {}

    StreamStatements(LiveRun run) {
        this.run = run;
        this.sql = run.streams().sql();
        if (run.scenario().streams().isEmpty()) {
            sql.logInAs(USER);
        }
    }

    private Sql in(String virtualCluster, String text) {
        return new Sql(run.clusters().of(virtualCluster), text);
    }

    /** Lets a standby log in to a virtual cluster's cluster, and read its changes. */
    List<Sql> prepare(String source) {
        if (!run.scenario().streams().isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        Stream.of("SET CLUSTER SETTING kv.rangefeed.enabled = true"),
                        StreamSql.userSetUp(
                                USER,
                                VERIFIER.toString(),
                                run.clusters().of(source).newestBinary())
                                .stream())
                .map(text -> in(source, text))
                .toList();
    }

    Sql create(Pair pair) {
        return in(pair.to(), sql.create(pair.to(), pair.from()));
    }

    /** Makes a former primary the standby of the present one. */
    List<Sql> reverse(String primary, String standby) {
        return List.of(
                in(standby, sql.alter(standby, "STOP SERVICE")),
                in(standby, sql.startReplication(standby, primary)));
    }

    /** Keeps all clients from writing to a source during a planned failover. */
    List<Sql> stop(String source) {
        return run.streams().stopsBeforeSwitch(source)
                ? List.of(in(source, sql.alter(source, "STOP SERVICE")))
                : List.of();
    }

    /** What the step {@code failover} sends, besides queries of the status. */
    List<Sql> failOver(String standby, boolean isPlanned) {
        return Stream.of(
                        isPlanned
                                ? sql.alter(
                                        standby,
                                        "COMPLETE REPLICATION TO SYSTEM TIME '<last write>'")
                                : sql.complete(standby, Optional.empty()),
                        sql.alter(standby, "START SERVICE SHARED"),
                        sql.defaultTarget(standby))
                .map(text -> in(standby, text))
                .toList();
    }
}
