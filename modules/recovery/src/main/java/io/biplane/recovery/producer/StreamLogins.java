package io.biplane.recovery.producer;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.AuthenticationRules;
import io.biplane.sqlserver.cost.LoginCosts;
import io.biplane.sqlserver.system.UserDirectory;

import java.util.TreeMap;

/** Authenticates standbys against the system cluster's users and authentication rules. */
final class StreamLogins {
    private record Proof(String verifier, String password) {}

    private final ControlContext context;
    private final LoginCosts costs;
    /**
     * The last password that proved each user. A real standby keeps its connection, so the slow
     * hash is not paid at every heartbeat.
     */
    private final TreeMap<String, Proof> proofs = new TreeMap<>();

    StreamLogins(ControlContext context, LoginCosts costs) {
        this.context = context;
        this.costs = costs;
    }

    /** The context of the user; fails with 28P01. */
    Promise<ControlContext> logIn(String user, String password) {
        context.server().services().charge(costs.tlsNanos() + costs.connectNanos());
        return UserDirectory.read(context.kv(), TenantId.SYSTEM).map(users -> {
            if (AuthenticationRules.verifier(
                            context.server().settings(),
                            users,
                            user,
                            false,
                            context.server().services().wallNanos())
                    .filter(verifier ->
                            verifier.isEmpty() || proves(user, new Proof(verifier, password)))
                    .isEmpty()) {
                throw new SqlException(
                        SqlState.INVALID_PASSWORD,
                        "password authentication failed for user " + user);
            }
            return context.as(user);
        });
    }

    private boolean proves(String user, Proof proof) {
        if (proof.equals(proofs.get(user))) {
            return true;
        }
        context.server().services().charge(costs.passwordNanos());
        boolean isRight = context.server()
                .remoteAccess()
                .isPassword(ScramVerifier.parse(proof.verifier()).orElseThrow(), proof.password());
        if (isRight) {
            proofs.put(user, proof);
        }
        return isRight;
    }
}
