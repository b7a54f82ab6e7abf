package io.biplane.gateway.http;

import io.biplane.gateway.http.ClusterStatus.VirtualCluster;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.record.UserRecord;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Who has logged in. A user is one of SQL's: the password is tried in every virtual cluster that is
 * served, and one cookie stands for all that know it. A login lasts as long as its user and the
 * password do, and no host-based rule rejects the user. Any thread.
 *
 * <p>Source: docs/reference/cockroachdb-virtual-clusters.md §8.
 */
final class Logins {
    /** Logins that are kept; the oldest goes. Our choice: more than there are people at a demo. */
    private static final int KEPT = 1_000;

    private static final int SECRET_BYTES = 16;

    private final boolean isSecure;
    private final SecureRandom random = new SecureRandom();
    /** By the cookie's value, in the order they came; guarded by itself. */
    private final LinkedHashMap<String, Login> logins = new LinkedHashMap<>();

    /** @param credentials that the password has proven, by virtual cluster */
    private record Login(String user, Map<Long, String> credentials) {
        boolean isOf(VirtualCluster cluster) {
            return credentials.containsKey(cluster.id())
                    && !cluster.rejects(user)
                    && cluster.user(user)
                            .filter(known ->
                                    known.credential().equals(credentials.get(cluster.id())))
                            .isPresent();
        }

        boolean isOperatorOf(VirtualCluster cluster) {
            return cluster.isSystem()
                    && isOf(cluster)
                    && cluster.user(user).filter(UserRecord::isAdmin).isPresent();
        }
    }

    /** @param isSecure whether anybody has to log in */
    Logins(boolean isSecure) {
        this.isSecure = isSecure;
    }

    boolean isSecure() {
        return isSecure;
    }

    /** Value of the cookie for somebody whom a virtual cluster knows; empty for others. */
    Optional<String> logIn(String user, String password, ClusterStatus status) {
        Map<Long, String> credentials = new TreeMap<>();
        for (VirtualCluster cluster : status.virtualClusters()) {
            String credential = cluster.user(user).map(UserRecord::credential).orElse("");
            // Takes as long for a user that does not exist.
            ScramVerifier verifier = ScramVerifier.parse(credential)
                    .orElseGet(() -> ScramVerifier.ofNobody(cluster.name() + "/" + user));
            // An operator must get in to restart a cluster that is down.
            boolean isOpen = cluster.isServed() || cluster.isSystem();
            if (isOpen && verifier.matches(password) && !cluster.rejects(user)) {
                credentials.put(cluster.id(), credential);
            }
        }
        return credentials.isEmpty()
                ? Optional.empty()
                : Optional.of(keep(new Login(user, credentials)));
    }

    private String keep(Login login) {
        byte[] secretBytes = new byte[SECRET_BYTES];
        random.nextBytes(secretBytes);
        String secret = HexFormat.of().formatHex(secretBytes);
        synchronized (logins) {
            logins.put(secret, login);
            if (logins.size() > KEPT) {
                Iterator<String> oldest = logins.keySet().iterator();
                oldest.next();
                oldest.remove();
            }
        }
        return secret;
    }

    /** What the cookie's owner may see now; empty for somebody who has to log in. */
    Optional<Visitor> visitor(String cookie, ClusterStatus status) {
        if (!isSecure) {
            return Optional.of(Visitor.operator(UserRecord.ROOT, status));
        }
        Login login;
        synchronized (logins) {
            login = logins.get(cookie);
        }
        if (login == null) {
            return Optional.empty();
        }
        List<VirtualCluster> own =
                status.virtualClusters().stream().filter(login::isOf).toList();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        if (own.stream().anyMatch(login::isOperatorOf)) {
            return Optional.of(Visitor.operator(login.user(), status));
        }
        return Optional.of(new Visitor(
                login.user(), false, own.stream().map(VirtualCluster::name).toList()));
    }

    void logOut(String cookie) {
        synchronized (logins) {
            logins.remove(cookie);
        }
    }
}
