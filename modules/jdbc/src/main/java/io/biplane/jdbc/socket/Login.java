package io.biplane.jdbc.socket;

/** The database and the credentials that an application's data source names. */
public record Login(String database, String user, String password) {
    @Override
    public String toString() {
        return user + "@" + database;
    }
}
