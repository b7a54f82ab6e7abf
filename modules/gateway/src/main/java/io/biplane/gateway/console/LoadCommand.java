package io.biplane.gateway.console;

import io.biplane.gateway.watch.SessionWatch;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.client.Load;
import io.biplane.testbed.client.LoadConfig;
import io.biplane.testbed.client.Schedule;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.workload.KvWorkload;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code \load}: simulated clients in a virtual cluster, and with them the probes. */
@NullMarked
final class LoadCommand implements ConsoleCommand {
    static final String HELP =
            "\\load start [NAME] | stop [NAME]    simulated clients in a virtual cluster";

    private static final Pattern FORM =
            Pattern.compile("(start|stop)(?:\\s+" + VirtualClusterCommand.NAME + ")?");

    /** Not {@code kv}, which may be a table of the user's. */
    private static final String TABLE = "demo_load";

    private static final KvWorkload WORKLOAD =
            new KvWorkload(TABLE, new KvWorkload.Options(1_000, 50, 0, 1, 16));

    /** A load's history is kept, so it cannot go on for days. */
    private static final long LASTS_NANOS = 90 * 60 * 1_000_000_000L;

    private static final String DUPLICATE_TABLE = "42P07";

    private final SessionWatch watch;
    private final Statement statement;
    private final RunningLoads loads;

    private int count;

    LoadCommand(SessionWatch watch, Statement statement, RunningLoads loads) {
        this.loads = loads;
        this.watch = watch;
        this.statement = statement;
    }

    @Override
    public String name() {
        return "load";
    }

    @Override
    public void perform(String rest, Answer answer) {
        Matcher form = FORM.matcher(rest);
        if (!form.matches()) {
            answer.error(HELP);
            return;
        }
        String name = form.group(3) == null ? statement.virtualCluster() : form.group(3);
        statement.cluster(form.group(2), answer).ifPresent(cluster -> {
            if (form.group(1).equals("stop")) {
                stop(cluster.fullName(name), answer);
            } else if (cluster.runSql(
                            name,
                            WORKLOAD.schema().get(0),
                            created -> start(cluster, name, created, answer))
                    .isEmpty()) {
                answer.error("no node is up");
            }
        });
    }

    private void start(SimCluster cluster, String name, StatementResult created, Answer answer) {
        String full = cluster.fullName(name);
        if (created.error()
                .filter(error -> !error.code().equals(DUPLICATE_TABLE))
                .isPresent()) {
            answer.error("cannot create the table " + TABLE + " in " + full + ": "
                    + created.error().get().message());
        } else if (created.isSuccess() && loads.in(full).stream().anyMatch(loads::isJoined)) {
            answer.last("the load in " + full + " has its table " + TABLE + " again");
        } else if (loads.in(full).stream().anyMatch(loads::isJoined)) {
            answer.error("a load already runs in " + full + "; \\load stop " + full + " ends it");
        } else {
            // The underscore keeps it apart from the loads of a scenario.
            DemoLoad size = DemoLoad.of(
                    cluster.nodes().stream().map(node -> node.config().region()).toList());
            LoadConfig config = LoadConfig.of("load_" + ++count, full, WORKLOAD)
                    .withRegions(size.regions())
                    .withClients(size.clients())
                    .withSchedule(new Schedule(false, size.ratePerSecond(), 0, LASTS_NANOS, 0));
            loads.join(config);
            watch.probes().start();
            answer.last(config.clients() + " clients send " + size.ratePerSecond()
                    + " operations a second to the table " + TABLE + " of " + full);
        }
    }

    private void stop(String virtualCluster, Answer answer) {
        List<Load> running = loads.in(virtualCluster);
        if (running.isEmpty()) {
            answer.error("no load runs in " + virtualCluster);
        } else {
            running.forEach(loads::stop);
            answer.last("the load in " + virtualCluster + " is stopped");
        }
    }
}
