package shop;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Variants of {@link OrderService} and {@link Storefront}, each with a bug that an ordinary test does not find. */
record FaultyServices(DataSource db) {
    /** Retries the statements after 40001, but COMMIT can fail with 40001 too. */
    long commitOutsideTheRetryLoop(String sku, String req) throws Exception {
        for (int attempt = 0; ; attempt++) {
            try (Connection c = db.getConnection()) {
                c.setAutoCommit(false);
                long id;
                try {
                    setStock(c, sku, stock(c, sku, "FOR UPDATE") - 1);
                    id = insertOrder(c, sku, req);
                } catch (SQLException e) {
                    backOffOrThrow(e, attempt);
                    continue;
                }
                c.commit();
                return id;
            }
        }
    }

    /** Takes a lost connection for a rollback, and retries with an id that UNIQUE does not catch. */
    long blindRetry(String sku, String req) throws Exception {
        try {
            return new OrderService(db).place(sku, req);
        } catch (SQLException e) {
            if (!e.getSQLState().matches("08...|40003")) throw e;
            return new OrderService(db).place(sku, req + "-retry");
        }
    }

    /** Writes back a quantity that it read without a lock, which only SERIALIZABLE makes safe. */
    long readModifyWrite(String sku, String req) throws Exception {
        for (int attempt = 0; ; attempt++) {
            try (Connection c = db.getConnection()) {
                c.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
                c.setAutoCommit(false);
                setStock(c, sku, stock(c, sku, "") - 1);
                long id = insertOrder(c, sku, req);
                c.commit();
                return id;
            } catch (SQLException e) {
                backOffOrThrow(e, attempt);
            }
        }
    }

    /** Takes each message of a changefeed for the newest version of its row. */
    void blindOverwrite(String json) throws SQLException {
        new Storefront(db).store(Storefront.OVERWRITE, json);
    }

    private static void backOffOrThrow(SQLException e, int attempt) throws Exception {
        if (!"40001".equals(e.getSQLState()) || attempt == 5) throw e;
        Thread.sleep(10L << attempt);
    }

    private static int stock(Connection c, String sku, String lock) throws SQLException {
        try (var read = c.prepareStatement("SELECT qty FROM stock WHERE sku = ? " + lock)) {
            read.setString(1, sku);
            var rows = read.executeQuery();
            rows.next();
            return rows.getInt(1);
        }
    }

    private static void setStock(Connection c, String sku, int qty) throws SQLException {
        try (var write = c.prepareStatement("UPDATE stock SET qty = ? WHERE sku = ?")) {
            write.setInt(1, qty);
            write.setString(2, sku);
            write.executeUpdate();
        }
    }

    private static long insertOrder(Connection c, String sku, String req) throws SQLException {
        try (var order = c.prepareStatement("INSERT INTO orders (sku, req) VALUES (?, ?) RETURNING id");
                var pay = c.prepareStatement("INSERT INTO payments (order_id, amount) VALUES (?, 9.99)")) {
            order.setString(1, sku);
            order.setString(2, req);
            var keys = order.executeQuery();
            keys.next();
            long id = keys.getLong(1);
            pay.setLong(1, id);
            pay.executeUpdate();
            return id;
        }
    }
}
