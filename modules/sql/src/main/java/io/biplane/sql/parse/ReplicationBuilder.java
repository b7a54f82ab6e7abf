package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.ast.ReplicationStatement.Options;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Parse trees of statements on replication to {@link ReplicationStatement}. */
@NullMarked
final class ReplicationBuilder {
    static final String RETENTION = "RETENTION";
    static final String EXPIRATION_WINDOW = "EXPIRATION WINDOW";
    static final String READER = "READ VIRTUAL CLUSTER";
    static final String SOURCE_WINDOW = "SOURCE " + EXPIRATION_WINDOW;

    private final ExprBuilder exprs;

    ReplicationBuilder(ExprBuilder exprs) {
        this.exprs = exprs;
    }

    ReplicationStatement statement(BiplaneSqlParser.ReplicationContext context) {
        if (context.showReplication() != null) {
            return show(context.showReplication());
        }
        if (context.CREATE() != null) {
            return new ReplicationStatement.Create(
                    context.IF() != null,
                    ControlBuilder.name(context.clusterName()),
                    Optional.ofNullable(context.clusterSpec()).map(ControlBuilder::spec),
                    source(context.replicationSource()),
                    options(context.replicationSource()));
        }
        return alter(ControlBuilder.spec(context.clusterSpec()), context.replicationAction());
    }

    static ReplicationStatement.Show show(BiplaneSqlParser.ShowReplicationContext context) {
        boolean hasStatus = false;
        boolean hasPriorDetails = false;
        for (BiplaneSqlParser.ReplicationColumnsContext columns : context.replicationColumns()) {
            if (columns.status != null) {
                RangeBuilder.expect("status", columns.status);
                hasStatus = true;
            } else {
                RangeBuilder.expect("prior", columns.prior);
                RangeBuilder.expect("details", columns.details);
                hasPriorDetails = true;
            }
        }
        return new ReplicationStatement.Show(
                context.clusterSpec() == null
                        ? TenantSpec.All.ALL
                        : ControlBuilder.spec(context.clusterSpec()),
                hasStatus,
                hasPriorDetails);
    }

    private ReplicationStatement alter(
            TenantSpec target, BiplaneSqlParser.ReplicationActionContext action) {
        if (action.START() != null) {
            return new ReplicationStatement.Start(
                    target,
                    source(action.replicationSource()),
                    options(action.replicationSource()));
        }
        if (action.COMPLETE() != null) {
            RangeBuilder.expect(action.TIME() == null ? "latest" : "system", action.word);
            return new ReplicationStatement.Complete(
                    target, Optional.ofNullable(action.expr()).map(exprs::expr));
        }
        if (action.SET() != null) {
            List<BiplaneSqlParser.ReplicationOptionContext> written =
                    action.replicationOptions().replicationOption();
            return written.size() == 1 && words(written.get(0)).equals(SOURCE_WINDOW)
                    ? new ReplicationStatement.SetSource(
                            target, exprs.expr(written.get(0).expr()))
                    : new ReplicationStatement.SetOptions(target, options(written));
        }
        return action.PAUSE() != null
                ? new ReplicationStatement.Pause(target)
                : new ReplicationStatement.Resume(target);
    }

    private static ReplicationStatement.Source source(
            BiplaneSqlParser.ReplicationSourceContext context) {
        return new ReplicationStatement.Source(
                ControlBuilder.name(context.clusterName()).text(), Names.string(context.string()));
    }

    private Options options(BiplaneSqlParser.ReplicationSourceContext context) {
        if (context.word != null) {
            RangeBuilder.expect("options", context.word);
        }
        return context.WITH() == null
                ? Options.NONE
                : options(context.replicationOptions().replicationOption());
    }

    private Options options(List<BiplaneSqlParser.ReplicationOptionContext> written) {
        TreeMap<String, Optional<Expr>> values = new TreeMap<>();
        for (BiplaneSqlParser.ReplicationOptionContext option : written) {
            String name = words(option);
            boolean isKnown = option.expr() == null
                    || name.equals(RETENTION)
                    || name.equals(EXPIRATION_WINDOW);
            if (!isKnown) {
                throw syntax("invalid replication option: " + name, option)
                        .hint("The options are RETENTION = '4h', EXPIRATION WINDOW = '24h'"
                                + " and READ VIRTUAL CLUSTER.")
                        .toException();
            }
            if (values.put(name, Optional.ofNullable(option.expr()).map(exprs::expr)) != null) {
                throw syntax(name + " option specified multiple times", option).toException();
            }
        }
        return new Options(
                values.getOrDefault(RETENTION, Optional.empty()),
                values.getOrDefault(EXPIRATION_WINDOW, Optional.empty()),
                values.containsKey(READER));
    }

    private static String words(BiplaneSqlParser.ReplicationOptionContext option) {
        return option.expr() == null
                ? READER
                : option.name().stream()
                        .map(word -> word.getText().toUpperCase(Locale.ROOT))
                        .collect(Collectors.joining(" "));
    }

    private static SqlError syntax(String message, ParserRuleContext at) {
        return SqlError.of(SqlState.SYNTAX_ERROR, message).at(Names.position(at));
    }
}
