package io.biplane.gateway.console;

import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.testbed.cluster.SimCluster;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code \vc}: virtual clusters, by statements of the system virtual cluster. */
final class VirtualClusterCommand implements ConsoleCommand {
    static final String HELP =
            "\\vc ls [CLUSTER] | use NAME | in NAME SQL | start NAME | stop NAME    virtual"
                    + " clusters; NAME may be CLUSTER.NAME";

    private static final Pattern LIST = Pattern.compile("(?:ls(?:\\s+(\\S+))?)?");

    /** Two groups: the cluster, if it is named, and the virtual cluster. */
    static final String NAME = "(?:([^\\s.]+)\\.)?([a-z0-9][a-z0-9-]*)";

    private static final Pattern NAMED = Pattern.compile("(use|start|stop)\\s+" + NAME);

    private static final Pattern IN = Pattern.compile("(?s)in\\s+" + NAME + "\\s+(.+)");

    private final Statement statement;

    VirtualClusterCommand(Statement statement) {
        this.statement = statement;
    }

    @Override
    public String name() {
        return "vc";
    }

    @Override
    public void perform(String rest, Answer answer) {
        Matcher list = LIST.matcher(rest);
        Matcher named = NAMED.matcher(rest);
        Matcher in = IN.matcher(rest);
        if (in.matches()) {
            statement
                    .cluster(in.group(1), answer)
                    .ifPresent(cluster ->
                            statement.perform(cluster, in.group(2), in.group(3), answer));
        } else if (list.matches()) {
            statement
                    .cluster(list.group(1), answer)
                    .ifPresent(cluster ->
                            statement.perform(cluster, "system", "SHOW VIRTUAL CLUSTERS", answer));
        } else if (named.matches()) {
            statement
                    .cluster(named.group(2), answer)
                    .ifPresent(cluster -> perform(named.group(1), cluster, named.group(3), answer));
        } else {
            answer.error(HELP);
        }
    }

    private void perform(String word, SimCluster cluster, String name, Answer answer) {
        if (word.equals("use")) {
            use(cluster, name, answer);
        } else {
            String change = word.equals("start") ? " START SERVICE SHARED" : " STOP SERVICE";
            statement.perform(
                    cluster, "system", "ALTER VIRTUAL CLUSTER \"" + name + "\"" + change, answer);
        }
    }

    /** A virtual cluster that was just created may not be stored yet, so SQL has the last word. */
    private void use(SimCluster cluster, String name, Answer answer) {
        Runnable use = () -> {
            statement.use(cluster, name);
            answer.last("statements typed here go to " + cluster.fullName(name));
        };
        List<String> known =
                cluster.storedTables().tenants().map(TenantRecord::name).toList();
        if (name.equals("system") || known.contains(name)) {
            use.run();
            return;
        }
        statement.perform(
                cluster, "system", "SHOW VIRTUAL CLUSTER \"" + name + "\"", (text, isError) -> {
                    if (!isError) {
                        use.run();
                    } else {
                        answer.error(
                                known.isEmpty()
                                        ? text
                                        : "there is no virtual cluster " + cluster.fullName(name)
                                                + "; there are "
                                                + String.join(
                                                        ", ",
                                                        known.stream()
                                                                .map(cluster::fullName)
                                                                .toList()));
                    }
                });
    }
}
