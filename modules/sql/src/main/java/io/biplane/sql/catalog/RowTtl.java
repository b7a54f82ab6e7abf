package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The row-level TTL of a table, as its storage parameters give it. Source: CockroachDB "Batch
 * Delete Expired Data with Row-Level TTL".
 */
@NullMarked
public record RowTtl(TableDescriptor table) {
    /** The hidden column that {@link #EXPIRE_AFTER} adds. */
    public static final String COLUMN = "crdb_internal_expiration";

    /** Is set whenever one of the others is. They all begin with it. */
    public static final String TTL = "ttl";

    public static final String EXPIRE_AFTER = "ttl_expire_after";
    public static final String EXPRESSION = "ttl_expiration_expression";
    public static final String CRON = "ttl_job_cron";
    public static final String PAUSE = "ttl_pause";
    public static final String SELECT_BATCH_SIZE = "ttl_select_batch_size";
    public static final String DELETE_BATCH_SIZE = "ttl_delete_batch_size";
    public static final String SELECT_RATE_LIMIT = "ttl_select_rate_limit";
    public static final String DELETE_RATE_LIMIT = "ttl_delete_rate_limit";

    public static Optional<RowTtl> of(TableDescriptor table) {
        return table.parameters().containsKey(TTL)
                ? Optional.of(new RowTtl(table))
                : Optional.empty();
    }

    /** {@code table} with the text of its {@link #EXPRESSION} changed, if it has one. */
    public static TableDescriptor withExpression(
            TableDescriptor table, UnaryOperator<String> change) {
        TreeMap<String, String> parameters = new TreeMap<>(table.parameters());
        parameters.computeIfPresent(
                EXPRESSION, (_, literal) -> literal(change.apply(unquoted(literal))));
        return table.toBuilder().parameters(parameters).build();
    }

    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static String unquoted(String literal) {
        return literal.substring(1, literal.lastIndexOf('\'')).replace("''", "'");
    }

    /** The value of a parameter that is stored as a string. */
    public Optional<String> text(String parameter) {
        return Optional.ofNullable(table.parameters().get(parameter)).map(RowTtl::unquoted);
    }

    public Optional<Long> number(String parameter) {
        return Optional.ofNullable(table.parameters().get(parameter)).map(Long::valueOf);
    }

    /** SQL over the table's columns for the time at which a row expires. */
    public String expression() {
        return text(EXPRESSION).orElse(COLUMN);
    }

    public String cron() {
        return text(CRON).orElse("@daily");
    }

    public boolean isPaused() {
        return "true".equals(table.parameters().get(PAUSE));
    }
}
