package io.biplane.sql.privilege;

/** A privilege on a database, schema, table, view or sequence. */
public enum ObjectPrivilege {
    CONNECT,
    CREATE,
    DELETE,
    DROP,
    INSERT,
    SELECT,
    UPDATE,
    USAGE,
    ZONECONFIG;

    boolean appliesTo(ObjectKind kind) {
        return switch (this) {
            case CONNECT -> kind == ObjectKind.DATABASE;
            case CREATE -> kind != ObjectKind.TYPE;
            case DELETE, INSERT -> kind == ObjectKind.TABLE;
            case SELECT, UPDATE -> kind == ObjectKind.TABLE || kind == ObjectKind.SEQUENCE;
            case DROP, ZONECONFIG -> kind != ObjectKind.SCHEMA && kind != ObjectKind.TYPE;
            case USAGE -> kind == ObjectKind.SCHEMA || kind == ObjectKind.SEQUENCE;
        };
    }
}
