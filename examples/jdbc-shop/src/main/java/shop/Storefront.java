package shop;

import java.sql.SQLException;
import javax.sql.DataSource;

/** Consumes the changefeed of the stock, and keeps the quantities that customers see. The shop deletes no stock. */
public class Storefront {
    static final String OVERWRITE = """
            INSERT INTO storefront
            SELECT m->'after'->>'sku', (m->'after'->>'qty')::INT, (m->>'updated')::DECIMAL FROM (SELECT ?::JSONB AS m) AS message
            ON CONFLICT (sku) DO UPDATE SET qty = excluded.qty, updated = excluded.updated
            """;

    private final DataSource db;

    public Storefront(DataSource db) {
        this.db = db;
    }

    /** A feed may repeat old versions, so only a newer one replaces the row. */
    public void onMessage(String json) throws SQLException {
        store(OVERWRITE + "WHERE excluded.updated > storefront.updated", json);
    }

    /** The statement is idempotent, so it is also retried after an ambiguous commit. */
    void store(String statement, String json) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try (var c = db.getConnection();
                    var write = c.prepareStatement(statement)) {
                write.setString(1, json);
                write.executeUpdate();
                return;
            } catch (SQLException e) {
                if (attempt == 5 || !String.valueOf(e.getSQLState()).matches("08...|57P01|4000[13]")) throw e;
            }
        }
    }
}
