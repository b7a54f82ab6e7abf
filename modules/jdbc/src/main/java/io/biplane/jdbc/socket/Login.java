package io.biplane.jdbc.socket;

/** The database and the user that an application's data source names. */
public record Login(String database, String user) {
    @Override
    public String toString() {
        return user + "@" + database;
    }
}
