package io.biplane.sql.catalog;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.ObjectKind;
import io.biplane.sql.privilege.ObjectPrivilege;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.PrivilegeSet;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A database or an object in it: something with an owner and grants.
 *
 * @param table its descriptor; absent for a database and its schema {@code public}
 */
@NullMarked
public record Securable(
        ObjectKind kind, DatabaseDescriptor database, Optional<TableDescriptor> table) {
    public static final String SCHEMA = "public";

    /**
     * The grants of a type that has none stored. That of admin cannot be revoked, so a type that
     * has lost the other one still has some.
     */
    private static final Map<String, PrivilegeSet> OF_NEW_TYPE = Acl.OF_ROOT
            .with(Collections.singletonMap(Principal.ADMIN.name(), PrivilegeSet.EVERYTHING))
            .with(Collections.singletonMap(
                    GrantChange.PUBLIC, PrivilegeSet.of(List.of("USAGE"), false)))
            .grants();

    public static Securable of(DatabaseDescriptor database) {
        return new Securable(ObjectKind.DATABASE, database, Optional.empty());
    }

    public static Securable schemaOf(DatabaseDescriptor database) {
        return new Securable(ObjectKind.SCHEMA, database, Optional.empty());
    }

    public static Securable of(DatabaseDescriptor database, TableDescriptor table) {
        ObjectKind kind = switch (table.info().type()) {
            case TABLE, VIEW -> ObjectKind.TABLE;
            case SEQUENCE -> ObjectKind.SEQUENCE;
            case TYPE -> ObjectKind.TYPE;
            case SCHEMA -> ObjectKind.SCHEMA;
        };
        return new Securable(kind, database, Optional.of(table));
    }

    /** A database and all that is in it. */
    public static List<Securable> within(DatabaseDescriptor database, CatalogSnapshot catalog) {
        return Stream.concat(
                        Stream.of(of(database), schemaOf(database)),
                        catalog.tables(database.id()).stream().map(table -> of(database, table)))
                .toList();
    }

    public Acl acl() {
        if (table.isPresent()) {
            Acl stored = table.get().acl();
            return kind == ObjectKind.TYPE && stored.grants().isEmpty()
                    ? stored.with(OF_NEW_TYPE)
                    : stored;
        }
        return kind == ObjectKind.DATABASE
                ? database.access().database()
                : database.access().schema();
    }

    /** The parts of its full name. */
    public List<String> path() {
        return switch (kind) {
            case DATABASE -> List.of(database.name());
            case SCHEMA ->
                List.of(database.name(), table.map(TableDescriptor::name).orElse(SCHEMA));
            case TABLE, SEQUENCE, TYPE ->
                List.of(
                        database.name(),
                        table.orElseThrow().info().schema(),
                        table.orElseThrow().name());
        };
    }

    /** Its unqualified name. */
    public String name() {
        return path().get(path().size() - 1);
    }

    /** Whether SHOW statements list it for the user: with a privilege on it, or CONNECT. */
    public boolean isVisibleTo(Principal user) {
        return database.access().database().allows(user, ObjectPrivilege.CONNECT)
                || !acl().heldBy(user).isEmpty();
    }

    /** Fails with 42501 unless the user has one of the privileges. */
    public void require(Principal user, ObjectPrivilege... anyOf) {
        if (Stream.of(anyOf).noneMatch(privilege -> acl().allows(user, privilege))) {
            List<String> names = Stream.of(anyOf).map(ObjectPrivilege::name).toList();
            throw refusal(user, "does not have " + String.join(" or ", names) + " privilege");
        }
    }

    /** Fails with 42501 unless the user has some privilege. */
    public void requireAny(Principal user) {
        if (acl().heldBy(user).isEmpty()) {
            throw refusal(user, "has no privileges");
        }
    }

    /** Fails with 42501 unless the user owns it. */
    public void requireOwner(Principal user) {
        if (!acl().isOwnedBy(user)) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "must be owner of " + kind.word() + " " + name());
        }
    }

    private SqlException refusal(Principal user, String lack) {
        return new SqlException(
                SqlState.INSUFFICIENT_PRIVILEGE,
                "user " + user.name() + " " + lack + " on " + kind.noun() + " " + name());
    }
}
