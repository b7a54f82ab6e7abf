package io.biplane.sql.parse;

import io.biplane.sql.ast.ChangefeedStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.tree.TerminalNode;
import org.antlr.v4.runtime.tree.Trees;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Statements on changefeeds, from parse trees and to canonical text. */
@NullMarked
final class ChangefeedSyntax {
    private static final List<String> OPTIONS = List.of(
            "cursor",
            "diff",
            "end_time",
            "envelope",
            "format",
            "initial_scan",
            "min_checkpoint_frequency",
            "on_error",
            "resolved",
            "schema_change_policy",
            "updated");

    /** CockroachDB's other options. Source: its page on CREATE CHANGEFEED. */
    private static final List<String> UNSUPPORTED = List.of("""
            avro_schema_prefix compression confluent_schema_registry encode_json_value_null_as_object
            enriched_properties execution_locality extra_headers full_table_name
            gc_protect_expires_after headers_json_column_name ignore_disable_changefeed_replication
            initial_scan_only kafka_sink_config key_column key_in_value lagging_ranges_polling_interval
            lagging_ranges_threshold metrics_label mvcc_timestamp no_initial_scan partition_alg
            protect_data_from_gc_on_pause pubsub_sink_config range_distribution_strategy
            schema_change_events split_column_families topic_in_value unordered virtual_columns
            webhook_auth_header webhook_client_timeout webhook_sink_config
            """.strip().split("\\s+"));

    private ChangefeedSyntax() {}

    static ChangefeedStatement build(
            BiplaneSqlParser.ChangefeedContext context, ExprBuilder exprs) {
        if (context.SHOW() != null) {
            return new ChangefeedStatement.Show(
                    Optional.ofNullable(context.expr()).map(exprs::expr));
        }
        if (context.select() != null
                && !Trees.findAllTokenNodes(context.select(), BiplaneSqlParser.PLACEHOLDER)
                        .isEmpty()) {
            throw SqlError.unsupported(
                            "a placeholder in the query of a changefeed",
                            "Write the value as a constant.",
                            Names.position(context.select()))
                    .toException();
        }
        Optional<Statement.Select> query = Optional.ofNullable(context.select())
                .map(select -> exprs.queries().select(select));
        return new ChangefeedStatement.Create(
                query.map(select -> List.of(source(select, Names.position(context.select()))))
                        .orElseGet(() ->
                                context.tableName().stream().map(Names::table).toList()),
                Optional.ofNullable(context.string())
                        .map(Names::string)
                        .or(() -> placeholder(context.PLACEHOLDER(), exprs)),
                options(context.feedOptions(), exprs),
                query);
    }

    private static Optional<String> placeholder(@Nullable TerminalNode token, ExprBuilder exprs) {
        return Optional.ofNullable(token)
                .map(node -> "$" + exprs.placeholder(node.getSymbol()).number());
    }

    /** The table of a query, which may only project and filter. */
    private static Query.TableName source(Statement.Select select, int position) {
        if (select.body() instanceof Query.Block block
                && select.equals(new Statement.Select(List.of(), block, Query.Ordering.NONE))
                && block.from().orElse(null) instanceof Query.Table table
                && block.asOf().isEmpty()
                && !block.projection().isDistinct()
                && block.projection().distinctOn().isEmpty()
                && block.grouping().keys().isEmpty()
                && block.grouping().having().isEmpty()) {
            return table.name();
        }
        throw SqlError.unsupported(
                        "this query in a changefeed",
                        "Write SELECT … FROM one table, with or without WHERE.",
                        position)
                .toException();
    }

    private static SortedMap<String, String> options(
            BiplaneSqlParser.@Nullable FeedOptionsContext context, ExprBuilder exprs) {
        TreeMap<String, String> options = new TreeMap<>();
        if (context == null) {
            return options;
        }
        if (context.word != null) {
            RangeBuilder.expect("options", context.word);
        }
        String hint = "CREATE CHANGEFEED takes: " + String.join(", ", OPTIONS) + ".";
        for (BiplaneSqlParser.FeedOptionContext option : context.feedOption()) {
            String name = Names.text(option.name());
            int position = Names.position(option);
            if (UNSUPPORTED.contains(name)) {
                throw SqlError.unsupported("the option " + name, hint, position).toException();
            }
            if (!OPTIONS.contains(name)) {
                throw SqlError.of(SqlState.SYNTAX_ERROR, "invalid option \"" + name + "\"")
                        .at(position)
                        .hint(hint)
                        .toException();
            }
            String value = option.settingValue() == null
                    ? placeholder(option.PLACEHOLDER(), exprs).orElse("")
                    : ControlBuilder.settingText(option.settingValue());
            if (options.put(name, value) != null) {
                throw new SqlException(
                        SqlState.SYNTAX_ERROR, name + " option specified multiple times", position);
            }
        }
        return options;
    }

    static String unparse(ChangefeedStatement statement) {
        return switch (statement) {
            case ChangefeedStatement.Show show ->
                show.id()
                        .map(id -> "SHOW CHANGEFEED JOB " + Unparser.unparse(id))
                        .orElse(show.tag());
            case ChangefeedStatement.Create create ->
                create.tag()
                        + (create.query().isPresent()
                                ? ""
                                : " FOR TABLE " + Unparser.list(create.tables(), Unparser::table))
                        + create.sink().map(uri -> " INTO " + value(uri)).orElse("")
                        + (create.options().isEmpty()
                                ? ""
                                : " WITH OPTIONS ("
                                        + Unparser.list(
                                                List.copyOf(create.options().entrySet()),
                                                ChangefeedSyntax::option)
                                        + ")")
                        + create.query()
                                .map(query -> " AS " + QueryUnparser.unparse(query))
                                .orElse("");
        };
    }

    private static String option(Map.Entry<String, String> option) {
        return option.getKey()
                + (option.getValue().isEmpty() ? "" : " = " + value(option.getValue()));
    }

    private static String value(String text) {
        return ChangefeedStatement.isPlaceholder(text) ? text : ExprUnparser.quoted(text);
    }
}
