package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * {@code ALTER ROLE … SET} and {@code ALTER DATABASE … SET}, and their RESET forms.
 *
 * @param role empty for ALL
 * @param databaseId that of {@code database}, once the session has looked it up
 * @param variable empty for RESET ALL
 * @param value empty for RESET
 */
@NullMarked
public record AlterSessionDefault(
        boolean isIfExists,
        Optional<Name> role,
        Optional<Name> database,
        long databaseId,
        Optional<Name> variable,
        Optional<String> value)
        implements UserStatement {
    public AlterSessionDefault in(long id) {
        return new AlterSessionDefault(isIfExists, role, database, id, variable, value);
    }

    @Override
    public String tag() {
        return "ALTER ROLE";
    }

    @Override
    public String text(Quoting quoting) {
        String name = variable.map(one -> quoting.dotted(one.text())).orElse("ALL");
        return "ALTER ROLE " + (isIfExists ? "IF EXISTS " : "")
                + role.map(one -> quoting.name(one.text())).orElse("ALL")
                + database.map(one -> " IN DATABASE " + quoting.name(one.text()))
                        .orElse("")
                + value.map(text -> " SET " + name + " = " + quoting.literal(text))
                        .orElse(" RESET " + name);
    }
}
