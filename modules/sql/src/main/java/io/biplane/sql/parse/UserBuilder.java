package io.biplane.sql.parse;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.UserStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.RoleOptions;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.TimestampText;

import org.antlr.v4.runtime.ParserRuleContext;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Parse trees of statements on users and roles to {@link UserStatement}. */
final class UserBuilder {
    /** Role options of CockroachDB and PostgreSQL that Biplane lacks. Other words are mistakes. */
    private static final List<String> OTHER_OPTIONS = List.of(
            "BYPASSRLS",
            "CANCELQUERY",
            "CONNECTION",
            "CONTROLCHANGEFEED",
            "CONTROLJOB",
            "INHERIT",
            "MODIFYCLUSTERSETTING",
            "PROVISIONSRC",
            "REPLICATION",
            "SUBJECT",
            "SUPERUSER",
            "VIEWACTIVITY",
            "VIEWACTIVITYREDACTED",
            "VIEWCLUSTERSETTING");

    private UserBuilder() {}

    static UserStatement statement(BiplaneSqlParser.UserStatementContext context) {
        if (context.showUsers() != null) {
            return UserStatement.ShowUsers.INSTANCE;
        }
        if (context.roles() != null) {
            ParserRuleContext option = context.adminOption() != null
                    ? context.adminOption()
                    : context.adminOptionFor();
            if (option != null && !option.getText().matches("(?i)(with)?adminoption(for)?")) {
                throw SqlParser.syntaxError(option.getStart());
            }
            return new UserStatement.ChangeMembers(
                    context.GRANT() != null,
                    names(context.roles().name()),
                    names(context.members().name()),
                    option != null);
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
                        ? new UserStatement.Options(
                                options.password(), Optional.of(false), options.others())
                        : options);
    }

    static UserStatement members(BiplaneSqlParser.RoleGrantsContext context) {
        return new UserStatement.ShowMembers(
                context.roles() == null ? List.of() : names(context.roles().name()),
                context.members() == null ? List.of() : names(context.members().name()));
    }

    private static List<Name> names(List<BiplaneSqlParser.NameContext> names) {
        return names.stream().map(Names::name).toList();
    }

    private static UserStatement.Options options(
            List<BiplaneSqlParser.UserOptionContext> contexts) {
        Optional<UserStatement.Password> password = Optional.empty();
        Optional<Boolean> canLogin = Optional.empty();
        TreeMap<String, Optional<String>> others = new TreeMap<>();
        for (BiplaneSqlParser.UserOptionContext option : contexts) {
            if (option.roleOption() != null) {
                Map.Entry<String, Optional<String>> change = change(option.roleOption());
                if (others.containsKey(change.getKey())) {
                    throw conflict(option);
                }
                others.put(change.getKey(), change.getValue());
                continue;
            }
            boolean isPassword = option.PASSWORD() != null;
            if (isPassword ? password.isPresent() : canLogin.isPresent()) {
                throw conflict(option);
            }
            if (isPassword) {
                password = Optional.of(new UserStatement.Password(
                        Optional.ofNullable(option.string()).map(Names::string)));
            } else {
                canLogin = Optional.of(option.LOGIN() != null);
            }
        }
        return new UserStatement.Options(password, canLogin, others);
    }

    private static SqlException conflict(ParserRuleContext option) {
        return new SqlException(
                SqlState.SYNTAX_ERROR, "conflicting or redundant options", Names.position(option));
    }

    private static Map.Entry<String, Optional<String>> change(
            BiplaneSqlParser.RoleOptionContext option) {
        String word = option.word.getText().toUpperCase(Locale.ROOT);
        if (word.equals("VALID") && option.UNTIL() != null) {
            return Map.entry(
                    RoleOptions.VALID_UNTIL,
                    Optional.ofNullable(option.string())
                            .map(time -> (Long) Kind.TIMESTAMPTZ.parse(Names.string(time)))
                            .map(micros -> TimestampText.format(micros, true)));
        }
        boolean isNo = word.startsWith("NO");
        String name = isNo ? word.substring(2) : word;
        if (option.getChildCount() == 1 && name.equals("SQLLOGIN")) {
            return Map.entry(RoleOptions.NO_SQL_LOGIN, Optional.of("").filter(_ -> isNo));
        }
        if (option.getChildCount() == 1 && RoleOptions.FLAGS.contains(name)) {
            return Map.entry(name, Optional.of("").filter(_ -> !isNo));
        }
        if (!OTHER_OPTIONS.contains(name) && !RoleOptions.FLAGS.contains(name)) {
            throw SqlError.of(SqlState.SYNTAX_ERROR, "syntax error: unknown role option " + word)
                    .at(Names.position(option))
                    .hint("Use PASSWORD, VALID UNTIL, or one of "
                            + String.join(", ", RoleOptions.FLAGS) + ".")
                    .toException();
        }
        throw SqlError.unsupported(
                        "the role option " + word,
                        "Use GRANT admin, GRANT SYSTEM, or one of PASSWORD, LOGIN, SQLLOGIN, VALID UNTIL, "
                                + String.join(", ", RoleOptions.FLAGS) + ".",
                        Names.position(option))
                .toException();
    }
}
