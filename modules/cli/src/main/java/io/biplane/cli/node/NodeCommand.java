package io.biplane.cli.node;

import io.biplane.base.async.Promise;
import io.biplane.checker.history.Visible;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.workload.PostgresUrl;
import io.biplane.node.drain.DrainOptions;
import io.biplane.runner.admin.NodeAdmin;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.settings.registry.SettingText;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code biplane node status | drain | decommission | recommission}. */
@Command(
        name = "node",
        description = "Show, drain, decommission or recommission the nodes of a running demo.")
public final class NodeCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    enum Verb {
        STATUS,
        DRAIN,
        DECOMMISSION,
        RECOMMISSION
    }

    enum Checks {
        ENABLED,
        SKIP
    }

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description = "One of status, drain, decommission and recommission.")
    private Verb verb = Verb.STATUS;

    @Parameters(
            index = "1..*",
            paramLabel = "ID",
            description = "The nodes: none for status, and one for drain.")
    private List<Integer> nodes = new ArrayList<>();

    @Option(
            names = "--url",
            paramLabel = "URL",
            required = true,
            description = "SQL URL of an admin of the system virtual cluster, with"
                    + " options=-ccluster=system.")
    private String url = "";

    @Option(
            names = "--decommission",
            description = "With status: also show replicas and membership.")
    private boolean showsMembership;

    @Option(
            names = "--drain-wait",
            paramLabel = "DURATION",
            description = "With drain: how long to wait; 0s waits without limit. Default: 10m.")
    private Optional<String> drainWait = Optional.empty();

    @Option(
            names = "--checks",
            paramLabel = "enabled|skip",
            description = "With decommission: whether to check first that all replicas can move.")
    private Checks checks = Checks.ENABLED;

    @Option(names = "--dry-run", description = "With decommission: only run the check.")
    private boolean isDryRun;

    @Mixin
    private HelpFlag help = new HelpFlag();

    public NodeCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        checkUsage();
        Duration limit =
                drainWait.map(NodeCommand::duration).orElse(DrainOptions.DEFAULT.drainWait());
        PostgresUrl server = PostgresUrl.parse(url);
        boolean drains = verb == Verb.DRAIN || verb == Verb.DECOMMISSION && !isDryRun;
        PrintStream output = verb == Verb.DRAIN ? environment.err() : environment.out();
        try (JdbcOperator operator =
                JdbcOperator.connect(server, drains ? nodes : List.of(), output)) {
            if (run(new NodeAdmin(operator), limit).outcome()
                    instanceof Promise.Failure<?> failure) {
                environment
                        .err()
                        .print("ERROR: " + Visible.lines(failure.error().message()) + "\n");
                return ExitCode.BROKEN.number();
            }
            return ExitCode.OK.number();
        } catch (SQLException failure) {
            throw CommandFailure.usage(server.describe(failure));
        }
    }

    private Promise<?> run(NodeAdmin admin, Duration limit) {
        return switch (verb) {
            case STATUS -> admin.status(showsMembership);
            case DRAIN -> admin.drain(nodes.get(0), limit);
            case RECOMMISSION -> admin.recommission(nodes);
            case DECOMMISSION ->
                isDryRun
                        ? admin.startDecommission(nodes, NodeAdmin.Steps.ONLY_CHECKS)
                        : admin.startDecommission(
                                        nodes,
                                        checks == Checks.SKIP
                                                ? NodeAdmin.Steps.WITHOUT_CHECKS
                                                : NodeAdmin.Steps.ALL)
                                .flatMap(marked -> admin.awaitDecommission(nodes));
        };
    }

    private void checkUsage() {
        String word = verb.name().toLowerCase(Locale.ROOT);
        if (verb == Verb.STATUS && !nodes.isEmpty()) {
            throw CommandFailure.usage("status takes no node id; it shows all nodes");
        }
        boolean isWrongCount = nodes.isEmpty() || verb == Verb.DRAIN && nodes.size() > 1;
        if (verb != Verb.STATUS && (isWrongCount || nodes.stream().anyMatch(id -> id < 1))) {
            throw CommandFailure.usage(word + " needs "
                    + (verb == Verb.DRAIN ? "one node id" : "node ids") + ", as in 'biplane node "
                    + word + " 3 --url URL'");
        }
        checkFlag(showsMembership, "--decommission", Verb.STATUS);
        checkFlag(drainWait.isPresent(), "--drain-wait", Verb.DRAIN);
        checkFlag(checks == Checks.SKIP, "--checks", Verb.DECOMMISSION);
        checkFlag(isDryRun, "--dry-run", Verb.DECOMMISSION);
        if (isDryRun && checks == Checks.SKIP) {
            throw CommandFailure.usage("--dry-run runs only the check; leave --checks=skip out");
        }
    }

    private void checkFlag(boolean isGiven, String flag, Verb of) {
        if (isGiven && verb != of) {
            throw CommandFailure.usage(
                    flag + " belongs to 'biplane node " + of.name().toLowerCase(Locale.ROOT) + "'");
        }
    }

    private static Duration duration(String text) {
        try {
            long nanos = SettingText.durationNanos(text);
            if (nanos >= 0) {
                return Duration.ofNanos(nanos);
            }
        } catch (IllegalArgumentException malformed) {
            throw noDuration(text);
        }
        throw noDuration(text);
    }

    private static CommandFailure noDuration(String text) {
        return CommandFailure.usage("--drain-wait " + text + " is no duration such as 90s");
    }
}
