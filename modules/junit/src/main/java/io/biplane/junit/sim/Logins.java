package io.biplane.junit.sim;

import io.biplane.jdbc.socket.Login;
import io.biplane.sql.scalar.PostgresKeywords;

import org.jspecify.annotations.NullMarked;

import java.net.SocketException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Creates the databases and users that an application's data sources name, on their first use. All
 * statements can be repeated, since threads connect side by side and may die meanwhile.
 */
@NullMarked
final class Logins {
    private final Set<String> databases = new TreeSet<>(List.of(RunningTest.DEFAULT_DATABASE));
    private final Set<String> users = new TreeSet<>(List.of("root"));

    /** Whether the scenario's set-up has created a user, who then keeps the privileges from it. */
    private final Map<String, Boolean> existed = new TreeMap<>();

    void prepare(Login login) throws SocketException {
        Sql sql = new RunSql(RunningTest.here().mainVirtualCluster());
        try {
            if (!databases.contains(login.database())) {
                sql.execute("CREATE DATABASE IF NOT EXISTS "
                        + PostgresKeywords.quoted(login.database()));
                databases.add(login.database());
            }
            String user = login.user().toLowerCase(Locale.ROOT);
            if (!users.contains(user)) {
                create(sql, user);
                users.add(user);
            }
        } catch (AssertionError failed) {
            throw new SocketException("cannot create " + login + ": " + failed.getMessage());
        }
    }

    private void create(Sql sql, String user) {
        boolean exists =
                sql.query("SHOW USERS").stream().anyMatch(row -> user.equals(row.getFirst()));
        if (!existed.computeIfAbsent(user, _ -> exists)) {
            String name = PostgresKeywords.quoted(user);
            sql.execute("CREATE USER IF NOT EXISTS " + name);
            sql.execute("GRANT admin TO " + name);
        }
    }
}
