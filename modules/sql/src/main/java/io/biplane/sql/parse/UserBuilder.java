package io.biplane.sql.parse;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.UserStatement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.util.List;
import java.util.Optional;

/** Parse trees of statements on users and roles to {@link UserStatement}. */
final class UserBuilder {
    private UserBuilder() {}

    static UserStatement statement(BiplaneSqlParser.UserStatementContext context) {
        if (context.showUsers() != null) {
            return UserStatement.ShowUsers.INSTANCE;
        }
        if (context.roles() != null) {
            return new UserStatement.ChangeMembers(
                    context.GRANT() != null,
                    names(context.roles().name()),
                    names(context.members().name()));
        }
        List<Name> names = names(context.name());
        boolean isConditional = context.IF() != null;
        if (context.DROP() != null) {
            return new UserStatement.DropUser(isConditional, names);
        }
        UserStatement.Options options = options(context.userOption());
        if (context.ALTER() != null) {
            return new UserStatement.AlterUser(isConditional, names.get(0), options);
        }
        boolean isRole = context.ROLE() != null && options.canLogin().isEmpty();
        return new UserStatement.CreateUser(
                isConditional,
                names.get(0),
                isRole
                        ? new UserStatement.Options(options.password(), Optional.of(false))
                        : options);
    }

    private static List<Name> names(List<BiplaneSqlParser.NameContext> names) {
        return names.stream().map(Names::name).toList();
    }

    private static UserStatement.Options options(
            List<BiplaneSqlParser.UserOptionContext> contexts) {
        Optional<UserStatement.Password> password = Optional.empty();
        Optional<Boolean> canLogin = Optional.empty();
        for (BiplaneSqlParser.UserOptionContext option : contexts) {
            boolean isPassword = option.PASSWORD() != null;
            if (isPassword ? password.isPresent() : canLogin.isPresent()) {
                throw new SqlException(
                        SqlState.SYNTAX_ERROR,
                        "conflicting or redundant options",
                        Names.position(option));
            }
            if (isPassword) {
                password = Optional.of(new UserStatement.Password(
                        Optional.ofNullable(option.string()).map(Names::string)));
            } else {
                canLogin = Optional.of(option.LOGIN() != null);
            }
        }
        return new UserStatement.Options(password, canLogin);
    }
}
