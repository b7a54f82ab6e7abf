package io.biplane.sql.parse;

import io.biplane.sql.ast.SystemGrantStatement;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.PrivilegeSet;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/** Builds the statements on privileges from their parse trees. */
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
