package io.biplane.sqlserver.connect;

import java.util.List;

/**
 * How clients prove who they are, by the setting
 * {@code server.host_based_authentication.configuration}: lines of type, database, user, address,
 * method, of which the first for the client's way in and its user counts. Source: CockroachDB
 * "Authentication", which takes them from PostgreSQL 15 manual §21.1. Databases and addresses are
 * not told apart: there is one database, and clients have no addresses.
 */
public final class AuthenticationRules {
    private static final int CELLS_MIN = 4;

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
        for (String line : configuration.split("[\\n;]")) {
            String[] cells = line.replaceFirst("#.*", "").strip().split("\\s+");
            boolean isRule = cells.length >= CELLS_MIN && cells[0].equals("local") == isLocal;
            List<String> users = isRule ? List.of(cells[2].split(",")) : List.of();
            if (users.contains("all") || users.contains(user)) {
                return switch (cells[cells.length - 1]) {
                    case "trust" -> Method.TRUST;
                    case "reject" -> Method.REJECT;
                    default -> Method.PASSWORD;
                };
            }
        }
        return Method.AS_STORED;
    }
}
