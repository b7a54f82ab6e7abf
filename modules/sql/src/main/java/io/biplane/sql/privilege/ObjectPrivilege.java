package io.biplane.sql.privilege;

/** A privilege on a database, schema or table. */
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
            case CREATE -> true;
            case DELETE, INSERT, SELECT, UPDATE -> kind == ObjectKind.TABLE;
            case DROP, ZONECONFIG -> kind != ObjectKind.SCHEMA;
            case USAGE -> kind == ObjectKind.SCHEMA;
        };
    }
}
