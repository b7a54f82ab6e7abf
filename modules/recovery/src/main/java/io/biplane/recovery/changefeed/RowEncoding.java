package io.biplane.recovery.changefeed;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.sql.bind.ChangefeedQuery;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluators;
import io.biplane.sql.session.SystemTime;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.json.JsonValues;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextStyle;

import java.util.Arrays;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSON of the rows of one version of a table. Source: CockroachDB "Changefeed Messages". */
final class RowEncoding {
    private static final Kind JSON = Types.named("jsonb").orElseThrow();
    private static final String METADATA = "__crdb__";

    private final StoredTable stored;
    private final FeedOptions options;
    private final Optional<ChangefeedQuery> query;
    private final EvalContext eval =
            new EvalContext(new Object[0], 0, EvalContext.NONE.rowIds(), Evaluators.create());

    /** Fails if the feed's query does not fit the table. */
    RowEncoding(StoredTable stored, FeedPlan plan) {
        this.stored = stored;
        this.options = plan.options();
        this.query = plan.statement()
                .query()
                .map(select -> ChangefeedQuery.bind(select, stored.descriptor()));
    }

    /** The columns that a message has. */
    static Stream<ColumnDescriptor> shown(TableDescriptor table) {
        return table.columns().stream().filter(column -> column.isPublic() && !column.isVirtual());
    }

    static String text(Timestamp time) {
        return SystemTime.decimal(time).toPlainString();
    }

    static FeedMessage resolved(FeedOptions options, String topic, Timestamp time) {
        String value = "{\"resolved\":\"" + text(time) + "\"}";
        return new FeedMessage(
                FeedMessage.Kind.RESOLVED,
                topic,
                "",
                options.envelope() == FeedOptions.Envelope.BARE
                        ? "{\"" + METADATA + "\":" + value + "}"
                        : value,
                time,
                Optional.empty());
    }

    /** A stored row with all its columns. */
    String json(Key key, byte[] value) {
        return json(stored.row(key, value));
    }

    /**
     * Empty if the query filters the version out.
     *
     * @param before the JSON of the row that it replaces, with {@code diff}
     */
    Optional<FeedMessage> message(
            FeedMessage.Kind kind, String topic, KeyVersion version, Optional<String> before) {
        boolean isDelete = version.value().isEmpty();
        Object[] row = stored.row(version.key(), version.value().orElse(new byte[0]));
        Object[] input = Arrays.copyOf(row, row.length + 1);
        input[row.length] = isDelete
                ? "delete"
                : !options.hasDiff() ? "upsert" : before.isPresent() ? "update" : "insert";
        if (query.flatMap(ChangefeedQuery::filter)
                .filter(filter -> !eval.evaluator(filter).isTrue(input, eval))
                .isPresent()) {
            return Optional.empty();
        }
        TreeMap<String, String> after = query.map(bound -> project(bound, input))
                .orElseGet(() -> isDelete ? new TreeMap<>() : members(row));
        TreeMap<String, String> envelope = new TreeMap<>();
        if (options.hasUpdated()) {
            envelope.put("updated", "\"" + text(version.at()) + "\"");
        }
        String value = switch (options.envelope()) {
            case KEY_ONLY -> "";
            case BARE -> {
                if (!envelope.isEmpty()) {
                    after.put(METADATA, object(envelope));
                }
                yield object(after);
            }
            case WRAPPED -> {
                envelope.put("after", isDelete ? "null" : object(after));
                if (options.hasDiff()) {
                    envelope.put("before", before.orElse("null"));
                }
                yield object(envelope);
            }
        };
        TableDescriptor table = stored.descriptor();
        String key = table.keyOrdinals().stream()
                .map(ordinal -> json(table.column(ordinal).type(), row[ordinal]))
                .collect(Collectors.joining(", ", "[", "]"));
        return Optional.of(
                new FeedMessage(kind, topic, key, value, version.at(), Optional.of(version.key())));
    }

    private TreeMap<String, String> project(ChangefeedQuery bound, Object[] input) {
        TreeMap<String, String> members = new TreeMap<>();
        bound.columns()
                .forEach((name, scalar) -> members.put(
                        name, json(scalar.type(), eval.evaluator(scalar).evaluate(input, eval))));
        return members;
    }

    private String json(Object[] row) {
        return object(members(row));
    }

    private TreeMap<String, String> members(Object[] row) {
        TableDescriptor table = stored.descriptor();
        TreeMap<String, String> members = new TreeMap<>();
        shown(table)
                .forEach(column -> members.put(
                        column.name(),
                        json(column.type(), row[table.ordinalOfId(column.id()).orElseThrow()])));
        return members;
    }

    private static String object(TreeMap<String, String> members) {
        return members.entrySet().stream()
                .map(member -> json(SqlType.STRING, member.getKey()) + ": " + member.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String json(SqlType type, Object value) {
        String text = JSON.format(JsonValues.of(type.kind(), value, TextStyle.DEFAULT));
        return type.kind().isInstant() ? text.replace("+00:00", "Z") : text;
    }
}
