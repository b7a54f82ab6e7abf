package io.biplane.sql.scalar;

/** What an expression asks of the session that runs it, each more than those before. */
public enum SessionNeed {
    NONE,
    /** Its variables or its user. */
    SESSION,
    /** Names or definitions from the catalog, which has to be the newest then. */
    CATALOG,
    /** Privileges, for which the users have to be the newest too. */
    USERS
}
