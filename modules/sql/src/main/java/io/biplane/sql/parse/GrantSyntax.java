package io.biplane.sql.parse;

import io.biplane.sql.ast.BackupStatement.TablePattern;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.SystemGrantStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.privilege.DatabaseAccess;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.ObjectKind;
import io.biplane.sql.privilege.PrivilegeSet;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Builds the statements on privileges from their parse trees, and writes them as SQL. */
@NullMarked
final class GrantSyntax {
    private GrantSyntax() {}

    static SystemGrantStatement system(BiplaneSqlParser.SystemGrantContext context) {
        RangeBuilder.expect("system", context.system);
        return context.SHOW() != null
                ? new SystemGrantStatement.Show(grantees(context.members()))
                : new SystemGrantStatement.Change(change(
                        context.TO() != null,
                        context.privileges(),
                        context.members(),
                        hasOption(context.grantOption(), context.optionFor())));
    }

    static PrivilegeStatement object(BiplaneSqlParser.ObjectGrantContext context) {
        if (context.SHOW() != null) {
            return new PrivilegeStatement.ShowGrants(
                    Optional.ofNullable(context.grantTarget()).map(GrantSyntax::target),
                    grantees(context.members()));
        }
        return new PrivilegeStatement.Grant(
                change(
                        context.TO() != null,
                        context.privileges(),
                        context.members(),
                        hasOption(context.grantOption(), context.optionFor())),
                target(context.grantTarget()));
    }

    static PrivilegeStatement defaults(BiplaneSqlParser.DefaultPrivilegesContext context) {
        BiplaneSqlParser.DefaultScopeContext scope = context.defaultScope();
        PrivilegeStatement.Defaults defaults = new PrivilegeStatement.Defaults(
                scope.ALL() != null ? List.of(DatabaseAccess.ALL_ROLES) : grantees(scope.members()),
                Optional.ofNullable(scope.tableName()).map(Names::table));
        if (context.SHOW() != null) {
            return new PrivilegeStatement.ShowDefaults(defaults);
        }
        if (!Names.text(context.kind).equals("tables")) {
            throw SqlError.unsupported(
                            "ALTER DEFAULT PRIVILEGES ON " + context.kind.getText(),
                            "Use GRANT ... ON ALL SEQUENCES IN SCHEMA. Whoever may write a table may use the sequences of its columns.",
                            Names.position(context.kind))
                    .toException();
        }
        return new PrivilegeStatement.AlterDefaults(
                defaults,
                change(
                        context.TO() != null,
                        context.privileges(),
                        context.members(),
                        hasOption(context.grantOption(), context.optionFor())));
    }

    static PrivilegeStatement owner(BiplaneSqlParser.OwnerChangeContext context) {
        String owner = Names.text(context.owner);
        if (context.REASSIGN() != null) {
            return new PrivilegeStatement.Reassign(grantees(context.members()), owner);
        }
        return new PrivilegeStatement.SetOwner(
                context.DATABASE() != null
                        ? databases(List.of(context.database))
                        : named(
                                context.SCHEMA() != null
                                        ? ObjectKind.SCHEMA
                                        : context.SEQUENCE() != null
                                                ? ObjectKind.SEQUENCE
                                                : context.TYPE() != null
                                                        ? ObjectKind.TYPE
                                                        : ObjectKind.TABLE,
                                List.of(context.tableName()),
                                false),
                owner);
    }

    private static PrivilegeStatement.Target target(BiplaneSqlParser.GrantTargetContext context) {
        if (context.typeTarget() != null) {
            return named(ObjectKind.TYPE, context.typeTarget().tableName(), false);
        }
        if (context.DATABASE() != null) {
            return databases(context.name());
        }
        if (context.SEQUENCE() != null || context.SEQUENCES() != null) {
            return named(ObjectKind.SEQUENCE, context.tableName(), context.ALL() != null);
        }
        if (context.SCHEMA() != null) {
            boolean isAll = context.ALL() != null;
            return named(isAll ? ObjectKind.TABLE : ObjectKind.SCHEMA, context.tableName(), isAll);
        }
        return new PrivilegeStatement.Target(
                ObjectKind.TABLE,
                context.tablePattern().stream()
                        .map(pattern -> new TablePattern(
                                Names.table(pattern.tableName()), pattern.STAR() != null))
                        .toList());
    }

    private static PrivilegeStatement.Target databases(List<BiplaneSqlParser.NameContext> names) {
        return new PrivilegeStatement.Target(
                ObjectKind.DATABASE,
                Names.names(names).stream()
                        .map(name -> new TablePattern(
                                new Query.TableName(List.of(name.text()), name.position()), false))
                        .toList());
    }

    private static PrivilegeStatement.Target named(
            ObjectKind kind, List<BiplaneSqlParser.TableNameContext> names, boolean isWildcard) {
        return new PrivilegeStatement.Target(
                kind,
                names.stream()
                        .map(name -> new TablePattern(Names.table(name), isWildcard))
                        .toList());
    }

    static String unparse(PrivilegeStatement statement) {
        return switch (statement) {
            case PrivilegeStatement.Grant grant ->
                grant.change().text("", " ON " + text(grant.target()), Unparser::name);
            case PrivilegeStatement.AlterDefaults alter ->
                alter.tag() + text(alter.defaults()) + " "
                        + alter.change().text("", " ON TABLES", Unparser::name);
            case PrivilegeStatement.SetOwner(PrivilegeStatement.Target target, String owner) ->
                "ALTER " + text(target) + " OWNER TO " + Unparser.name(owner);
            case PrivilegeStatement.Reassign reassign ->
                reassign.tag() + clause(" ", reassign.from()) + " TO "
                        + Unparser.name(reassign.to());
            case PrivilegeStatement.ShowGrants show ->
                "SHOW GRANTS"
                        + show.target().map(target -> " ON " + text(target)).orElse("")
                        + clause(" FOR ", show.grantees());
            case PrivilegeStatement.ShowDefaults(PrivilegeStatement.Defaults defaults) ->
                "SHOW DEFAULT PRIVILEGES" + text(defaults);
        };
    }

    private static String text(PrivilegeStatement.Target target) {
        if (target.kind() == ObjectKind.SEQUENCE && target.names().get(0).isWildcard()) {
            return "ALL SEQUENCES IN SCHEMA "
                    + Unparser.list(target.names(), pattern -> Unparser.table(pattern.name()));
        }
        return target.kind() + " "
                + String.join(
                        ", ",
                        target.names().stream()
                                .map(pattern -> Unparser.table(pattern.name())
                                        + (pattern.isWildcard() ? ".*" : ""))
                                .toList());
    }

    private static String text(PrivilegeStatement.Defaults defaults) {
        return (defaults.creators().contains(DatabaseAccess.ALL_ROLES)
                        ? " FOR ALL ROLES"
                        : clause(" FOR ROLE ", defaults.creators()))
                + defaults.schema()
                        .map(schema -> " IN SCHEMA " + Unparser.table(schema))
                        .orElse("");
    }

    private static String clause(String words, List<String> names) {
        return names.isEmpty()
                ? ""
                : words + String.join(", ", names.stream().map(Unparser::name).toList());
    }

    private static GrantChange change(
            boolean isGrant,
            BiplaneSqlParser.PrivilegesContext privileges,
            BiplaneSqlParser.MembersContext members,
            boolean hasOption) {
        List<String> names = privileges.ALL() != null
                ? List.of(PrivilegeSet.ALL)
                : privileges.privilege().stream()
                        .map(privilege -> privilege.getText().toUpperCase(Locale.ROOT))
                        .toList();
        return new GrantChange(isGrant, names, grantees(members), hasOption);
    }

    private static boolean hasOption(
            BiplaneSqlParser.@Nullable GrantOptionContext granted,
            BiplaneSqlParser.@Nullable OptionForContext revoked) {
        if (granted != null) {
            RangeBuilder.expect("option", granted.name());
        }
        if (revoked != null) {
            RangeBuilder.expect("option", revoked.name());
        }
        return granted != null || revoked != null;
    }

    private static List<String> grantees(BiplaneSqlParser.@Nullable MembersContext members) {
        return members == null
                ? List.of()
                : members.name().stream().map(Names::text).toList();
    }
}
