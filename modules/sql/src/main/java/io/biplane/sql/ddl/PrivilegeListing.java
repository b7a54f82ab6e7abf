package io.biplane.sql.ddl;

import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.DatabaseAccess;
import io.biplane.sql.privilege.ObjectKind;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The rows of SHOW GRANTS and SHOW DEFAULT PRIVILEGES. */
@NullMarked
public final class PrivilegeListing {
    private static final List<String> PATH = List.of("database_name", "schema_name", "table_name");

    private final GrantTargets targets;
    private final Principal user;
    private final List<Object[]> rows = new ArrayList<>();

    public PrivilegeListing(GrantTargets targets, Principal user) {
        this.targets = targets;
        this.user = user;
    }

    /** With FOR, also what the named users inherit. */
    public SchemaStatements.Table grants(PrivilegeStatement.ShowGrants show) {
        List<Principal> asked = show.grantees().stream().map(targets::grantee).toList();
        for (Securable object : show.target().map(targets::objects).orElseGet(targets::all)) {
            if (object.isVisibleTo(user)) {
                SortedMap<String, PrivilegeSet> grants = object.acl().shown();
                grants.keySet()
                        .removeIf(grantee -> !asked.isEmpty()
                                && asked.stream().noneMatch(one -> one.inherits(grantee)));
                add(show.target().isPresent() ? object.path() : ofAnyKind(object), grants);
            }
        }
        List<String> names = show.target()
                .map(target -> target.kind() == ObjectKind.TYPE
                        ? List.of("database_name", "schema_name", "type_name")
                        : PATH.subList(0, Math.min(PATH.size(), target.kind().ordinal() + 1)))
                .orElse(List.of("database_name", "schema_name", "object_name", "object_type"));
        return table(
                names.stream().map(name -> new Output(name, SqlType.STRING)).toList());
    }

    private static List<Object> ofAnyKind(Securable object) {
        List<Object> cells = new ArrayList<>(object.path());
        cells.addAll(Collections.nCopies(PATH.size() - cells.size(), Null.NULL));
        cells.add(object.kind().word());
        return cells;
    }

    /** The first row of a role is what it holds as the owner. */
    public SchemaStatements.Table defaults(PrivilegeStatement.Defaults which) {
        DatabaseAccess access = targets.database(which.schema()).access();
        SortedMap<String, Acl> defaults =
                which.schema().isPresent() ? access.schemaDefaults() : access.defaults();
        for (String creator : targets.creators(which, user)) {
            boolean isAll = creator.equals(DatabaseAccess.ALL_ROLES);
            List<Object> cells = List.of(isAll ? Null.NULL : creator, isAll, "tables");
            if (!isAll && which.schema().isEmpty()) {
                add(cells, Collections.singletonMap(creator, PrivilegeSet.EVERYTHING));
            }
            add(cells, defaults.getOrDefault(creator, Acl.of(creator)).grants());
        }
        return table(List.of(
                new Output("role", SqlType.STRING),
                new Output("for_all_roles", SqlType.BOOL),
                new Output("object_type", SqlType.STRING)));
    }

    private void add(List<?> object, Map<String, PrivilegeSet> grants) {
        grants.forEach((grantee, held) -> held.grantable()
                .forEach((privilege, isGrantable) -> rows.add(
                        Stream.concat(object.stream(), Stream.of(grantee, privilege, isGrantable))
                                .toArray())));
    }

    private SchemaStatements.Table table(List<Output> object) {
        List<Output> outputs = new ArrayList<>(object);
        outputs.add(new Output("grantee", SqlType.STRING));
        outputs.add(new Output("privilege_type", SqlType.STRING));
        outputs.add(new Output("is_grantable", SqlType.BOOL));
        return new SchemaStatements.Table(outputs, rows);
    }
}
