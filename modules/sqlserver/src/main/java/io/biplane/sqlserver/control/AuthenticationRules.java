package io.biplane.sqlserver.control;

import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.privilege.RoleOptions;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.record.UserRecord;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How clients prove who they are, by the setting
 * {@code server.host_based_authentication.configuration}: lines of type, database, user, address,
 * method, of which the first for the client's way in and its user counts. Source: CockroachDB
 * "Authentication", which takes them from PostgreSQL 15 manual §21.1. Databases and addresses are
 * not told apart: USE can reach any database, and clients have no addresses. Nor are
 * {@code hostssl} and {@code hostnossl} from {@code host}.
 */
public final class AuthenticationRules {
    /** The rules of a virtual cluster. */
    public static final Setting<String> SETTING = Setting.text(
            "server.host_based_authentication.configuration", SettingScope.APPLICATION);

    /** The rules of an insecure cluster, which asks nobody for a password. */
    public static final String INSECURE = "host all all all trust; local all all trust";

    private static final int CELLS_MIN = 4;

    private static final List<String> TYPES = List.of("local", "host", "hostssl", "hostnossl");

    /** There are no certificates of clients: all but the first two ask for the password. */
    private static final List<String> METHODS = List.of(
            "trust",
            "reject",
            "password",
            "scram-sha-256",
            "cert",
            "cert-password",
            "cert-scram-sha-256");

    private AuthenticationRules() {}

    /** What a client has to do. */
    public enum Method {
        /** No rule: prove the password, if the user has one. */
        AS_STORED,
        TRUST,
        /** Prove a password; a user without one cannot log in. */
        PASSWORD,
        REJECT
    }

    /**
     * The method for a user.
     *
     * @param isLocal whether the client came over a unix socket, which rules call {@code local}
     */
    public static Method of(String configuration, String user, boolean isLocal) {
        for (List<String> cells : rules(configuration).toList()) {
            boolean isRule = cells.size() >= CELLS_MIN && cells.get(0).equals("local") == isLocal;
            List<String> users = isRule ? List.of(cells.get(2).split(",")) : List.of();
            if (users.contains("all") || users.contains(user)) {
                return switch (cells.get(cells.size() - 1)) {
                    case "trust" -> Method.TRUST;
                    case "reject" -> Method.REJECT;
                    default -> Method.PASSWORD;
                };
            }
        }
        return Method.AS_STORED;
    }

    /**
     * What a client must prove to log in as a user: nothing if the text is empty, else the password
     * of that verifier. Absent if nobody may log in as that user.
     */
    public static Optional<String> verifier(
            SettingsSnapshot settings,
            Map<String, UserRecord> users,
            String name,
            boolean isLocal,
            long wallNanos) {
        return Optional.ofNullable(users.get(name))
                .flatMap(user -> verifier(settings, user, isLocal, wallNanos));
    }

    /** The same for a user who exists. */
    public static Optional<String> verifier(
            SettingsSnapshot settings, UserRecord user, boolean isLocal, long wallNanos) {
        if (!user.canLogin() || user.options().values().containsKey(RoleOptions.NO_SQL_LOGIN)) {
            return Optional.empty();
        }
        Method method = of(SETTING.in(settings), user.name(), isLocal);
        if (method == Method.TRUST
                || method == Method.AS_STORED && user.credential().equals(UserRecord.TRUSTED)) {
            return Optional.of("");
        }
        return Optional.of(user.credential())
                .filter(_ -> !user.options().isPasswordExpired(wallNanos))
                .filter(stored ->
                        method != Method.REJECT && ScramVerifier.parse(stored).isPresent());
    }

    /** What is wrong with the first line that is no rule; it would keep nobody out. */
    public static Optional<String> refusal(String configuration) {
        return rules(configuration)
                .filter(cells -> cells.size() < CELLS_MIN
                        || !TYPES.contains(cells.get(0))
                        || !METHODS.contains(cells.get(cells.size() - 1)))
                .findFirst()
                .map(cells -> "\"" + String.join(" ", cells) + "\" is no rule: write a type ("
                        + String.join(", ", TYPES) + "), database, user, address and a method ("
                        + String.join(", ", METHODS) + ")");
    }

    /** The cells of each line that has some, without the options of its method. */
    private static Stream<List<String>> rules(String configuration) {
        return Arrays.stream(configuration.split("[\\n;]"))
                .map(line -> line.replaceFirst("#.*", "").strip())
                // Names of users have no capitals, however they are written.
                .map(line ->
                        line.toLowerCase(Locale.ROOT).replace("\"", "").replaceAll(",\\s+", ","))
                .filter(line -> !line.isEmpty())
                .map(line -> List.of(line.replaceFirst("\\s\\S*=.*", "").strip().split("\\s+")));
    }
}
