package io.biplane.sql.privilege;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The privileges that a database's descriptor holds.
 *
 * <p>In the two maps of default privileges, the key is the role whose new tables get the grants, or
 * {@link #ALL_ROLES}. It is also the owner of the value.
 *
 * @param schema that of its schema {@code public}
 * @param defaults set for the database
 * @param schemaDefaults set IN SCHEMA public; a new table gets both
 */
public record DatabaseAccess(
        Acl database,
        Acl schema,
        SortedMap<String, Acl> defaults,
        SortedMap<String, Acl> schemaDefaults) {
    /** Stands for FOR ALL ROLES; no role has this name. */
    public static final String ALL_ROLES = "";

    /** That of a database which root has created. */
    public static final DatabaseAccess OF_ROOT = of(Principal.ROOT.name());

    /** That of the database {@code system}, which only admins may use. */
    public static final DatabaseAccess CLOSED =
            new DatabaseAccess(Acl.OF_ROOT, Acl.OF_ROOT, new TreeMap<>(), new TreeMap<>());

    public DatabaseAccess {
        defaults = withGrants(defaults);
        schemaDefaults = withGrants(schemaDefaults);
    }

    private static SortedMap<String, Acl> withGrants(SortedMap<String, Acl> all) {
        TreeMap<String, Acl> kept = new TreeMap<>(all);
        kept.values().removeIf(acl -> acl.grants().isEmpty());
        return Collections.unmodifiableSortedMap(kept);
    }

    /** That of a new database. Source: CockroachDB "Authorization", default privileges. */
    public static DatabaseAccess of(String owner) {
        return new DatabaseAccess(
                withPublic(owner, ObjectPrivilege.CONNECT),
                withPublic(owner, ObjectPrivilege.CREATE, ObjectPrivilege.USAGE),
                new TreeMap<>(),
                new TreeMap<>());
    }

    private static Acl withPublic(String owner, ObjectPrivilege... privileges) {
        List<String> names = Stream.of(privileges).map(ObjectPrivilege::name).toList();
        return Acl.of(owner)
                .with(Collections.singletonMap(GrantChange.PUBLIC, PrivilegeSet.of(names, false)));
    }

    public DatabaseAccess withDatabase(Acl next) {
        return new DatabaseAccess(next, schema, defaults, schemaDefaults);
    }

    public DatabaseAccess withSchema(Acl next) {
        return new DatabaseAccess(database, next, defaults, schemaDefaults);
    }

    public boolean hasDefaults() {
        return !defaults.isEmpty() || !schemaDefaults.isEmpty();
    }

    /** Every entry of both maps of default privileges. */
    public Stream<Acl> allDefaults() {
        return Stream.concat(defaults.values().stream(), schemaDefaults.values().stream());
    }

    /** After ALTER DEFAULT PRIVILEGES for one creator. */
    public DatabaseAccess afterDefault(String creator, boolean isInSchema, GrantChange change) {
        TreeMap<String, Acl> changed = new TreeMap<>(isInSchema ? schemaDefaults : defaults);
        changed.put(
                creator,
                changed.getOrDefault(creator, Acl.of(creator)).after(change, ObjectKind.TABLE));
        return new DatabaseAccess(
                database,
                schema,
                isInSchema ? defaults : changed,
                isInSchema ? changed : schemaDefaults);
    }

    /** The owner and grants of a table that {@code creator} creates. */
    public Acl ofNewTable(String creator, boolean isInPublic) {
        return (isInPublic ? allDefaults() : defaults.values().stream())
                .filter(acl -> acl.owner().equals(creator) || acl.owner().equals(ALL_ROLES))
                .reduce(Acl.of(creator), (table, acl) -> table.with(acl.grants()));
    }
}
