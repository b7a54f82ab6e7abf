package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;
import io.biplane.kernel.network.Endpoint;
import io.biplane.kernel.network.Network;
import io.biplane.runner.shrink.Premises;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.scalar.PostgresKeywords;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Statements for one virtual cluster of the thread's run. */
record RunSql(String virtualCluster) implements Sql {
    /** As the interface says. */
    private static final long PATIENCE_NANOS = 30_000_000_000L;
    /** Our choice: finer than a statement takes, so that an answer is seen when it is there. */
    private static final long LOOK_NANOS = 100_000L;

    /** What has taken so long is looked for less often: still to a hundredth of its time. */
    private static final long PROMPT_NANOS = 100_000_000L;

    private static final long LATE_LOOK_NANOS = 1_000_000L;

    /** How a statement starts that begins or ends a transaction. */
    private static final Pattern BORDER = Pattern.compile(
            "(?s)(?:\\s|--[^\\n]*|/\\*.*?\\*/)*+(BEGIN|START|COMMIT|END|ROLLBACK|ABORT)\\b(?!\\s+TO\\b)",
            Pattern.CASE_INSENSITIVE);

    /** Sends something to a node. */
    interface Request {
        void send(SimNode node, String address, Consumer<StatementResult> answer);
    }

    @Override
    public List<List<Object>> query(String sql, Object... parameters) {
        return SqlResults.rows(successOf(sql, parameters));
    }

    @Override
    public String execute(String sql, Object... parameters) {
        return successOf(sql, parameters).commandTag();
    }

    @Override
    public Session session() {
        return new RunSession(this);
    }

    @Override
    public void transaction(String... statements) {
        for (String statement : statements) {
            if (BORDER.matcher(statement).lookingAt()) {
                throw RunningTest.mistake(
                        new TestMistake(
                                "'" + Secrets.redact(statement)
                                        + "' in transaction(…), which begins and"
                                        + " commits by itself: leave it out, or call that once for each transaction"));
            }
        }
        String sql = String.join("; ", statements);
        List<String> all = Stream.of(
                        use(), List.of("BEGIN"), List.of(statements), List.of("COMMIT"))
                .flatMap(List::stream)
                .toList();
        Request request = (node, address, answer) -> node.runSql(address, all, answer);
        SqlResults.success(sql, run(sql, null, request));
    }

    @Override
    public String refusal(String sql, Object... parameters) {
        return SqlResults.refusal(sql, run(sql, parameters));
    }

    /** The statement that takes a new session to the test's database, if it needs one. */
    List<String> use() {
        String database = RunningTest.here().databaseOf(virtualCluster);
        return database.equals(RunningTest.DEFAULT_DATABASE)
                ? List.of()
                : List.of("USE " + PostgresKeywords.quoted(database));
    }

    private StatementResult successOf(String sql, Object[] parameters) {
        StatementResult result = SqlResults.success(sql, run(sql, parameters));
        if (Statements.isForgotten(result)) {
            throw RunningTest.mistake(new TestMistake("'" + Secrets.redact(sql)
                    + "' would do nothing, as each call has a session of its"
                    + " own: use transaction(…), or session() for one that stays open"));
        }
        return result;
    }

    private StatementResult run(String sql, Object[] parameters) {
        if (parameters != null && parameters.length == 0) {
            List<String> all = Stream.concat(use().stream(), Stream.of(sql)).toList();
            return run(sql, null, (node, address, answer) -> node.runSql(address, all, answer));
        }
        try (RunSession session = new RunSession(this)) {
            return session.run(sql, parameters);
        }
    }

    /** @param fixed the node of an open session; null to choose one */
    StatementResult run(String sql, SimNode fixed, Request request) {
        RunningTest test = RunningTest.here();
        Runnable end = test.beginSql();
        try {
            return answer(test, sql, fixed, request);
        } finally {
            end.run();
        }
    }

    private StatementResult answer(RunningTest test, String sql, SimNode fixed, Request request) {
        if (test.run().scenario().loads().stream().anyMatch(load -> Premises.mayRead(sql, load))) {
            test.trace().looksAtClients();
        }
        SimCluster cluster = test.run().clusters().of(virtualCluster);
        String address = test.run().clusters().addressOf(virtualCluster);
        long endNanos = test.nowNanos() + PATIENCE_NANOS;
        if (fixed == null
                && !test.runUntil(
                        () -> gateway(cluster, address).isPresent(),
                        PATIENCE_NANOS,
                        LATE_LOOK_NANOS)) {
            throw new AssertionError(
                    "no node could be asked within 30s: '" + Secrets.redact(sql) + "'");
        }
        SimNode node = fixed != null ? fixed : gateway(cluster, address).orElseThrow();
        AtomicReference<StatementResult> answer = new AtomicReference<>();
        request.send(node, address, answer::set);
        BooleanSupplier isAnswered = () -> answer.get() != null;
        long promptNanos = Math.min(PROMPT_NANOS, endNanos - test.nowNanos());
        if (!test.runUntil(isAnswered, promptNanos, LOOK_NANOS)
                && !test.runUntil(isAnswered, endNanos - test.nowNanos(), LATE_LOOK_NANOS)) {
            throw new AssertionError(
                    node.name() + " has not answered within 30s: '" + Secrets.redact(sql)
                            + "'; nobody knows whether it takes effect, which it may still do");
        }
        return answer.get();
    }

    /**
     * The first of those that reach most others; one that drains, takes no part in the cluster,
     * lacks the SQL server or is not live only if there is no other.
     */
    private static Optional<SimNode> gateway(SimCluster cluster, String address) {
        Set<String> away = Availability.unavailable(cluster);
        List<String> live = cluster.status().stream()
                .filter(NodeStatus::isLive)
                .map(NodeStatus::name)
                .toList();
        List<SimNode> awake =
                cluster.nodes().stream().filter(Availability::answers).toList();
        Network network = cluster.simulation().network();
        return awake.stream()
                .min(Comparator.comparing(SimNode::isDraining)
                        .thenComparing(node -> away.contains(node.name()))
                        .thenComparing(node -> !node.served().contains(address))
                        .thenComparing(node -> !live.contains(node.name()))
                        .thenComparingLong(node -> awake.stream()
                                .filter(other -> other != node && isCut(network, node, other))
                                .count()));
    }

    private static boolean isCut(Network network, SimNode node, SimNode other) {
        Endpoint here = network.endpoint(node.name());
        Endpoint there = network.endpoint(other.name());
        return network.loss(here, there) == 1 || network.loss(there, here) == 1;
    }
}
