package io.biplane.gateway.demo;

import io.biplane.gateway.recording.SessionPlan;
import io.biplane.gateway.recording.SessionPlan.Statement;
import io.biplane.gateway.secret.Entropy;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.sqlserver.control.AuthenticationRules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Who may log in to a demo: {@code demo}, an administrator of each virtual cluster, by a password;
 * then nobody without one but {@code root} over a unix socket. An insecure demo has {@code root}
 * alone, and asks nobody for a password.
 */
final class Accounts {
    /**
     * Source: the modelled system's default, but that clients have no certificates, and that a unix
     * socket, which only its owner can open, proves {@code root}.
     */
    private static final String PASSWORDS =
            "host all all all scram-sha-256; local all root trust; local all all scram-sha-256";

    private Accounts() {}

    /** The statements that make them, without the password. */
    static List<Statement> of(Optional<String> password, DemoScenario scenario) {
        List<Statement> statements = new ArrayList<>();
        Optional<String> verifier = password.map(text -> Entropy.verifier(text).toString());
        String rules = "SET CLUSTER SETTING " + AuthenticationRules.SETTING.name() + " = '"
                + (password.isPresent() ? PASSWORDS : AuthenticationRules.INSECURE) + "'";
        for (ClusterSpec cluster : scenario.clusters()) {
            String prefix = scenario.prefixOf(cluster);
            for (String name : new TreeSet<>(List.of("system", SessionPlan.homeOf(cluster)))) {
                String virtualCluster = prefix + name;
                if (verifier.isPresent()) {
                    add(
                            statements,
                            virtualCluster,
                            "CREATE USER demo WITH PASSWORD '" + verifier.get() + "'");
                    add(statements, virtualCluster, "GRANT admin TO demo");
                }
                add(statements, virtualCluster, rules);
            }
            // For virtual clusters that come later: they have nobody but root at first.
            add(statements, prefix + "system", "ALTER VIRTUAL CLUSTER ALL " + rules);
        }
        return statements;
    }

    private static void add(List<Statement> statements, String virtualCluster, String sql) {
        statements.add(new Statement(virtualCluster, sql));
    }
}
