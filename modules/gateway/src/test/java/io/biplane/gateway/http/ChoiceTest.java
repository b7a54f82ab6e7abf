package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;

import io.biplane.base.id.TenantId;
import io.biplane.gateway.http.ClusterStatus.VirtualCluster;
import io.biplane.kv.server.ServiceMode;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.UserRecord;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whose page a request gets: docs/reference/cockroachdb-virtual-clusters.md §8, a row a rule. One
 * user of each kind; the password is the same everywhere, the virtual clusters that know it are
 * not.
 */
class ChoiceTest {
    private static final String PASSWORD = "secret";
    private static final int ITERATIONS = 2;

    private static VirtualCluster cluster(long id, String name, UserRecord... users) {
        Map<String, UserRecord> byName = new TreeMap<>();
        for (UserRecord user : users) {
            byName.put(user.name(), user);
        }
        boolean isServed = !name.equals("stopped");
        return new VirtualCluster(
                new TenantRecord(
                        new TenantId(id),
                        name,
                        DataState.READY,
                        isServed ? ServiceMode.SHARED : ServiceMode.NONE),
                isServed ? Map.of("n1", 0) : Map.of(),
                ClusterStatus.Crossings.NONE,
                byName,
                List.of());
    }

    private static UserRecord user(String name, String... roles) {
        byte[] salt = new byte[ScramVerifier.SALT_BYTES];
        String verifier = ScramVerifier.of(PASSWORD, salt, ITERATIONS).toString();
        return new UserRecord(name, verifier, List.of(roles));
    }

    private static ClusterStatus status() {
        return new ClusterStatus(
                "",
                true,
                "app",
                List.of(),
                List.of(
                        cluster(1, "system", user("operator", "admin"), user("guest")),
                        cluster(3, "app", user("owner", "admin"), user("both")),
                        cluster(4, "other", user("both"), user("elsewhere")),
                        cluster(5, "stopped", user("idle"))));
    }

    private static Optional<Visitor> visitor(Logins logins, String user) {
        return logins.logIn(user, PASSWORD, status())
                .flatMap(cookie -> logins.visitor(cookie, status()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # user      | ?cluster= | header | cookie | other parameter  | page, or why there is none
            operator    |           |        |        |                  | everything
            operator    |           |        |        | page=jobs        | app
            operator    |           | app    |        | options=-ccluster%3Dother | other
            operator    | system    | other  | app    |                  | system
            operator    |           | other  | app    |                  | other
            operator    |           |        | other  |                  | other
            operator    |           |        | other  | view=overview    | everything
            operator    | absent    |        |        |                  | app, cookies go
            operator    | stopped   |        |        |                  | app, cookies go
            operator    | absent    |        |        | nofallback=true  | 503
            owner       |           |        |        |                  | app
            owner       | system    |        |        |                  | 403
            owner       |           |        |        | view=overview    | 403
            owner       | other     |        |        |                  | 403
            both        |           |        |        |                  | app
            both        | other     |        |        |                  | other
            elsewhere   |           |        |        |                  | other
            guest       |           |        |        |                  | system
            """)
    void when_aVirtualClusterIsChosen_then_itsPageComesIfTheUserMaySeeIt(
            String user, String query, String header, String cookie, String more, String page) {
        Visitor visitor = visitor(new Logins(true), user).orElseThrow();
        Headers headers = new Headers();
        headers.add("X-Cockroach-Tenant", Objects.toString(header, ""));
        headers.add("Cookie", "a=b; tenant=" + Objects.toString(cookie, ""));
        String parameters = "cluster=" + Objects.toString(query, "") + "&" + more;
        Request request = new Request("GET", "/", Request.parameters(parameters), headers);

        assertThat(text(Choice.of(request, visitor, status()))).isEqualTo(page);
    }

    private static String text(Choice choice) {
        if (choice instanceof Choice.Shown shown) {
            return shown.view().fullName().orElse("everything")
                    + (shown.isAnother() ? ", cookies go" : "");
        }
        return String.valueOf(((Choice.Refused) choice).code());
    }

    @Test
    void when_aUserIsKnownToSeveralVirtualClusters_then_oneLoginIsForAllOfThem() {
        Logins logins = new Logins(true);

        assertThat(visitor(logins, "both"))
                .contains(new Visitor("both", false, List.of("app", "other")));
        assertThat(visitor(logins, "operator").orElseThrow().virtualClusters())
                .containsExactly("system", "app", "other", "stopped");
        assertThat(visitor(logins, "idle"))
                .as("its virtual cluster is not served")
                .isEmpty();
        assertThat(visitor(logins, "nobody")).isEmpty();
        assertThat(logins.logIn("both", "wrong", status())).isEmpty();
    }

    @Test
    void when_manyHaveLoggedIn_then_theOldestLoginsGo() {
        Logins logins = new Logins(true);
        List<String> cookies = new ArrayList<>();
        for (int i = 0; i < 1_001; i++) {
            cookies.add(logins.logIn("idle", PASSWORD, served()).orElseThrow());
        }

        assertThat(logins.visitor(cookies.get(0), served())).isEmpty();
        assertThat(logins.visitor(cookies.get(1), served())).isPresent();
    }

    private static ClusterStatus served() {
        return new ClusterStatus(
                "", true, "app", List.of(), List.of(cluster(3, "app", user("idle"))));
    }
}
