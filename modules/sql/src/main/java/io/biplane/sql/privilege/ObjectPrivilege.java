package io.biplane.sql.privilege;

/** A privilege on a database, schema, table, view, sequence or type. */
public enum ObjectPrivilege {
    BACKUP,
    CHANGEFEED,
    CONNECT,
    CREATE,
    DELETE,
    DROP,
    INSERT,
    RESTORE,
    SELECT,
    UPDATE,
    USAGE,
    ZONECONFIG;

    boolean appliesTo(ObjectKind kind) {
        return switch (this) {
            case BACKUP -> kind == ObjectKind.DATABASE || kind == ObjectKind.TABLE;
            case CONNECT, RESTORE -> kind == ObjectKind.DATABASE;
            case CREATE -> kind != ObjectKind.TYPE;
            case CHANGEFEED, DELETE, INSERT -> kind == ObjectKind.TABLE;
            case SELECT, UPDATE -> kind == ObjectKind.TABLE || kind == ObjectKind.SEQUENCE;
            case DROP, ZONECONFIG -> kind != ObjectKind.SCHEMA && kind != ObjectKind.TYPE;
            case USAGE -> kind != ObjectKind.DATABASE && kind != ObjectKind.TABLE;
        };
    }
}
