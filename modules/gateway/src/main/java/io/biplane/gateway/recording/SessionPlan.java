package io.biplane.gateway.recording;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.scenario.model.ClusterSpec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All that a live session begins with: with the same build, the same plan and the same inputs make
 * the same session.
 *
 * @param build which build made it
 * @param flags the command line, for people
 * @param scenario text of the scenario whose world it is
 * @param seed where every draw comes from
 * @param home virtual cluster of the first cluster that clients without a wish come to
 * @param setUp statements carried out before anybody may connect, in order
 * @param externalIoDir the real folder behind {@code nodelocal://}; a replay does not open it
 * @param startSeconds what the nodes' clocks show when they boot, since 1970; empty for the date of
 *     every run
 */
public record SessionPlan(
        String build,
        String flags,
        String scenario,
        long seed,
        String home,
        List<Statement> setUp,
        Optional<String> externalIoDir,
        Optional<Long> startSeconds) {
    public SessionPlan {
        setUp = List.copyOf(setUp);
    }

    /** A plan without a real folder. */
    public SessionPlan(
            String build,
            String flags,
            String scenario,
            long seed,
            String home,
            List<Statement> setUp) {
        this(build, flags, scenario, seed, home, setUp, Optional.empty(), Optional.empty());
    }

    /**
     * One statement.
     *
     * @param virtualCluster where it is carried out, as root; {@code standby.system} if there are
     *     two clusters
     * @param sql with a password's verifier in place of the password
     */
    public record Statement(String virtualCluster, String sql) {}

    /** The same with another text of the scenario. */
    public SessionPlan withScenario(String text) {
        return new SessionPlan(build, flags, text, seed, home, setUp, externalIoDir, startSeconds);
    }

    /** The virtual cluster of a cluster's clients that name none. */
    public static String homeOf(ClusterSpec cluster) {
        return !cluster.virtualized() || cluster.virtualClusters().isEmpty()
                ? "system"
                : cluster.virtualClusters().get(0).name();
    }

    void write(ByteWriter out) {
        out.text(build).text(flags).text(scenario).i64(seed).text(home).varint(setUp.size());
        setUp.forEach(statement -> out.text(statement.virtualCluster()).text(statement.sql()));
        if (externalIoDir.isPresent() || startSeconds.isPresent()) {
            out.text(externalIoDir.orElse(""));
        }
        startSeconds.ifPresent(out::i64);
    }

    static SessionPlan read(ByteReader in) {
        String build = in.text();
        String flags = in.text();
        String scenario = in.text();
        long seed = in.i64();
        String home = in.text();
        List<Statement> setUp = new ArrayList<>();
        for (int left = in.count(2); left > 0; left--) {
            setUp.add(new Statement(in.text(), in.text()));
        }
        Optional<String> externalIoDir = in.atEnd()
                ? Optional.empty()
                : Optional.of(in.text()).filter(folder -> !folder.isEmpty());
        Optional<Long> startSeconds = in.atEnd() ? Optional.empty() : Optional.of(in.i64());
        return new SessionPlan(
                build, flags, scenario, seed, home, setUp, externalIoDir, startSeconds);
    }
}
