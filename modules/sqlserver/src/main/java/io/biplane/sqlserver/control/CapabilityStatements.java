package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.kv.api.Capability;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.AlterCapabilities;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.TenantCapabilities;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Grants, revokes and shows capabilities. Source: docs/reference/cockroachdb-virtual-clusters.md §2
 * and §7.
 */
@NullMarked
final class CapabilityStatements {
    private CapabilityStatements() {}

    static Promise<ControlReply> alter(ControlContext context, AlterCapabilities statement) {
        return Transactions.run(
                        context.kv(),
                        transaction -> TenantData.find(transaction, statement.target())
                                .then(tenant -> TenantData.put(
                                        transaction,
                                        tenant.with(after(tenant.capabilities(), statement)))))
                .flatMap(done -> Transactions.published(context));
    }

    private static TenantCapabilities after(
            TenantCapabilities before, AlterCapabilities statement) {
        TenantCapabilities next =
                statement.items().isEmpty() ? before.withAll(statement.isGrant()) : before;
        for (AlterCapabilities.Item item : statement.items()) {
            if (!statement.isGrant() && item.value().isPresent()) {
                throw refused(SqlState.SYNTAX_ERROR, "no value allowed in revoke: ", item);
            }
            next = item.name().text().equals(TenantCapabilities.SPAN_CONFIG_BOUNDS)
                    ? next.withBounds(bounds(item, statement.isGrant()))
                    : next.with(capability(item), statement.isGrant() && flag(item));
        }
        return next;
    }

    private static Capability capability(AlterCapabilities.Item item) {
        return Capability.parse(item.name().text())
                .orElseThrow(() -> refused(SqlState.SYNTAX_ERROR, "unknown capability: ", item)
                        .error()
                        .hint("SHOW VIRTUAL CLUSTER system WITH CAPABILITIES lists them.")
                        .toException());
    }

    private static boolean flag(AlterCapabilities.Item item) {
        String value = item.value().orElse("true");
        if (!value.equals("true") && !value.equals("false")) {
            throw new SqlException(
                    SqlState.DATATYPE_MISMATCH,
                    "argument of ALTER VIRTUAL CLUSTER CAPABILITY "
                            + item.name().text() + " must be type bool",
                    item.name().position());
        }
        return value.equals("true");
    }

    /** CockroachDB takes an encoded message here. Our choice is the JSON object that it shows. */
    private static String bounds(AlterCapabilities.Item item, boolean isGrant) {
        if (!isGrant) {
            throw refused(SqlState.INVALID_PARAMETER_VALUE, "cannot REVOKE CAPABILITY ", item);
        }
        String value = item.value()
                .orElseThrow(() ->
                        refused(SqlState.SYNTAX_ERROR, "value required for capability: ", item));
        Kind json = Types.named("jsonb").orElseThrow();
        SqlException invalid = refused(
                SqlState.INVALID_PARAMETER_VALUE,
                "a JSON object is required for capability ",
                item);
        if (!value.strip().startsWith("{")) {
            throw invalid;
        }
        try {
            return json.format(json.parse(value));
        } catch (SqlException malformed) {
            throw invalid.error().detail(malformed.error().message()).toException();
        }
    }

    private static SqlException refused(
            SqlState state, String beginning, AlterCapabilities.Item item) {
        return new SqlException(
                state, beginning + "\"" + item.name().text() + "\"", item.name().position());
    }

    /**
     * Each row of SHOW VIRTUAL CLUSTERS once for each capability. The values are the stored ones,
     * also where a shared service has them all.
     */
    static ControlReply shown(ControlReply.Rows plain, List<TenantRecord> tenants) {
        List<ControlReply.Column> columns = new ArrayList<>(plain.columns());
        columns.add(new ControlReply.Column("capability_name", SqlType.STRING));
        columns.add(new ControlReply.Column("capability_value", SqlType.STRING));
        List<Object[]> rows = new ArrayList<>();
        for (Object[] row : plain.rows()) {
            values(Transactions.find(tenants, new TenantSpec.ById((Long) row[0])))
                    .forEach((name, value) ->
                            rows.add(Stream.concat(Stream.of(row), Stream.of(name, value))
                                    .toArray()));
        }
        return new ControlReply.Rows(columns, rows);
    }

    private static SortedMap<String, String> values(TenantRecord tenant) {
        TenantCapabilities held =
                tenant.id().isSystem() ? TenantCapabilities.ALL : tenant.capabilities();
        TreeMap<String, String> values = new TreeMap<>();
        for (Capability capability : Capability.values()) {
            values.put(capability.toString(), String.valueOf(held.granted().contains(capability)));
        }
        values.put(TenantCapabilities.SPAN_CONFIG_BOUNDS, held.spanConfigBounds());
        return values;
    }
}
