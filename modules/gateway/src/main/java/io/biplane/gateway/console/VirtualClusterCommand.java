package io.biplane.gateway.console;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code \vc}: virtual clusters, by statements of the system virtual cluster. */
final class VirtualClusterCommand implements ConsoleCommand {
    static final String HELP = "\\vc ls | use NAME | start NAME | stop NAME    virtual clusters";

    private static final Pattern NAMED =
            Pattern.compile("(use|start|stop)\\s+([a-z0-9][a-z0-9-]*)");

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
        Matcher named = NAMED.matcher(rest);
        if (rest.equals("ls") || rest.isEmpty()) {
            statement.perform("system", "SHOW VIRTUAL CLUSTERS", answer);
        } else if (!named.matches()) {
            answer.error(HELP);
        } else if (named.group(1).equals("use")) {
            statement.use(named.group(2));
            answer.last("statements typed here go to " + statement.virtualCluster());
        } else {
            String change =
                    named.group(1).equals("start") ? " START SERVICE SHARED" : " STOP SERVICE";
            statement.perform(
                    "system", "ALTER VIRTUAL CLUSTER \"" + named.group(2) + "\"" + change, answer);
        }
    }
}
