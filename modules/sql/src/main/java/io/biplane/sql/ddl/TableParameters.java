package io.biplane.sql.ddl;

import io.biplane.sql.admin.Cron;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.StorageParameter;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.TtlExpressions;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.parse.AlterSyntax;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextSettings;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sets and resets the storage parameters of a table: those of row-level TTL, and
 * {@code schema_locked}. Pure. Source: CockroachDB "Batch Delete Expired Data with Row-Level TTL".
 */
@NullMarked
final class TableParameters {
    /** It is only stored: changefeeds send the deletes all the same. */
    private static final String NO_CHANGEFEEDS = "ttl_disable_changefeed_replication";

    private static final List<String> NAMES = List.of(
            SchemaLocks.PARAMETER,
            RowTtl.TTL,
            RowTtl.EXPIRE_AFTER,
            RowTtl.EXPRESSION,
            RowTtl.CRON,
            RowTtl.PAUSE,
            RowTtl.SELECT_BATCH_SIZE,
            RowTtl.DELETE_BATCH_SIZE,
            RowTtl.SELECT_RATE_LIMIT,
            RowTtl.DELETE_RATE_LIMIT,
            NO_CHANGEFEEDS);

    private TableParameters() {}

    /** The hidden column that {@code given} needs, if the table lacks it. */
    static Optional<ColumnDescriptor> newColumn(
            TableDescriptor table, List<StorageParameter> given, TextSettings settings) {
        return given.stream()
                .filter(parameter -> parameter.name().text().equals(RowTtl.EXPIRE_AFTER)
                        && table.ordinal(RowTtl.COLUMN).isEmpty())
                .findFirst()
                .map(parameter -> expiring(
                        new ColumnDescriptor(
                                table.nextColumnId(),
                                RowTtl.COLUMN,
                                SqlType.TIMESTAMPTZ,
                                false,
                                true,
                                Optional.empty()),
                        interval(parameter, settings)));
    }

    /**
     * Fails with 22023, or with 0A000 for a parameter without effect.
     *
     * @param table has the column of {@link #newColumn}
     */
    static TableDescriptor set(
            TableDescriptor table, List<StorageParameter> given, TextSettings settings) {
        TreeMap<String, String> all = new TreeMap<>(table.parameters());
        List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
        for (StorageParameter parameter : given) {
            String name = known(parameter.name());
            int position = parameter.name().position();
            switch (name) {
                case RowTtl.TTL -> {
                    if (isOn(parameter, settings)) {
                        all.put(name, "'on'");
                    } else {
                        remove(all, name);
                    }
                }
                case RowTtl.EXPIRE_AFTER -> {
                    String interval = interval(parameter, settings);
                    ColumnDescriptor column =
                            TableEditor.column(table, new Name(RowTtl.COLUMN, position));
                    if (!column.type().kind().equals(SqlType.TIMESTAMPTZ.kind())
                            || column.isComputed()) {
                        throw invalid(
                                parameter,
                                "needs column " + RowTtl.COLUMN + " to be a plain TIMESTAMPTZ");
                    }
                    columns.set(columns.indexOf(column), expiring(column, interval));
                    all.put(name, interval + ":::INTERVAL");
                }
                case RowTtl.EXPRESSION ->
                    all.put(
                            name,
                            RowTtl.literal(TtlExpressions.text(
                                    text(parameter, settings), table, settings, position)));
                case RowTtl.CRON ->
                    all.put(
                            name,
                            RowTtl.literal(Cron.parse(text(parameter, settings)).toString()));
                case RowTtl.SELECT_BATCH_SIZE, RowTtl.DELETE_BATCH_SIZE ->
                    all.put(name, atLeast(1, parameter, settings));
                case RowTtl.SELECT_RATE_LIMIT, RowTtl.DELETE_RATE_LIMIT ->
                    all.put(name, atLeast(0, parameter, settings));
                case SchemaLocks.PARAMETER ->
                    all.compute(name, (_, _) -> isOn(parameter, settings) ? "true" : null);
                default -> all.put(name, String.valueOf(isOn(parameter, settings)));
            }
        }
        return checked(table.toBuilder().columns(columns).build(), all);
    }

    static TableDescriptor reset(TableDescriptor table, List<Name> names) {
        TreeMap<String, String> all = new TreeMap<>(table.parameters());
        names.forEach(name -> remove(all, known(name)));
        return checked(table, all);
    }

    private static void remove(TreeMap<String, String> all, String name) {
        all.keySet()
                .removeIf(one -> name.equals(RowTtl.TTL) ? one.startsWith(name) : one.equals(name));
    }

    private static TableDescriptor checked(TableDescriptor table, TreeMap<String, String> all) {
        if (all.containsKey(RowTtl.EXPIRE_AFTER) || all.containsKey(RowTtl.EXPRESSION)) {
            all.put(RowTtl.TTL, "'on'");
        } else if (all.keySet().stream().anyMatch(name -> name.startsWith(RowTtl.TTL))) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "\"ttl_expire_after\" and/or \"ttl_expiration_expression\" must be set")
                    .hint("Set one of them, or remove row-level TTL with RESET (ttl).")
                    .toException();
        }
        return table.toBuilder().parameters(all).build();
    }

    private static String known(Name name) {
        if (!NAMES.contains(name.text())) {
            throw Unsupported.STORAGE_PARAMETER.at(name.position(), name.text()).toException();
        }
        return name.text();
    }

    private static ColumnDescriptor expiring(ColumnDescriptor column, String interval) {
        Expr value = ((TableChange.SetDefault) AlterSyntax.parse(
                        "ALTER c SET DEFAULT current_timestamp + " + interval + "::INTERVAL"))
                .value()
                .orElseThrow();
        String sql = Binder.defaultSql(value, column, TextSettings.DEFAULT);
        return column.withDefault(sql).withOnUpdate(Optional.of(sql));
    }

    /** As a literal. */
    private static String interval(StorageParameter parameter, TextSettings settings) {
        Kind kind = Types.named("interval").orElseThrow();
        Object value = parse(kind, parameter, settings);
        if (kind.compare(value, kind.parse("1 microsecond")) < 0) {
            throw invalid(parameter, "must be at least 1 microsecond");
        }
        return RowTtl.literal(kind.format(value));
    }

    private static String atLeast(long least, StorageParameter parameter, TextSettings settings) {
        long value = (Long) parse(Kind.INT8, parameter, settings);
        if (value < least) {
            throw invalid(parameter, "must be at least " + least);
        }
        return String.valueOf(value);
    }

    private static boolean isOn(StorageParameter parameter, TextSettings settings) {
        return parse(Kind.BOOL, parameter, settings).equals(true);
    }

    private static Object parse(Kind kind, StorageParameter parameter, TextSettings settings) {
        String text = text(parameter, settings);
        try {
            return kind.parse(text);
        } catch (SqlException malformed) {
            throw invalid(
                    parameter, "must be of type " + kind.sqlName() + ", not \"" + text + "\"");
        }
    }

    private static String text(StorageParameter parameter, TextSettings settings) {
        if (parameter.value() instanceof Expr.StringLiteral literal) {
            return literal.value();
        }
        if (parameter.value() instanceof Expr.ColumnName word) {
            return word.column();
        }
        if (Binder.constant(parameter.value(), "storage parameters", settings)
                        instanceof Scalar.Constant constant
                && constant.value() != Null.NULL) {
            return constant.type().kind().format(constant.value());
        }
        throw invalid(parameter, "must be a constant");
    }

    private static SqlException invalid(StorageParameter parameter, String problem) {
        return new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "\"" + parameter.name().text() + "\" " + problem,
                parameter.name().position());
    }
}
