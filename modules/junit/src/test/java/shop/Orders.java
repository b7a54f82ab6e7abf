package shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

import javax.sql.DataSource;

/** Application code that knows nothing of Biplane. */
record Orders(DataSource db) {
    /** Returns the order's id. It retries serialization failures with back-off. */
    String place(String sku) throws SQLException, InterruptedException {
        String id = UUID.randomUUID().toString();
        for (int attempt = 0; ; attempt++) {
            try (Connection connection = db.getConnection();
                    PreparedStatement take = connection.prepareStatement(
                            "UPDATE stock SET qty = qty - 1 WHERE sku = ?");
                    PreparedStatement order =
                            connection.prepareStatement("INSERT INTO orders VALUES (?, ?, ?)")) {
                connection.setAutoCommit(false);
                take.setString(1, sku);
                take.executeUpdate();
                order.setString(1, id);
                order.setString(2, sku);
                order.setLong(3, System.currentTimeMillis());
                order.executeUpdate();
                connection.commit();
                return id;
            } catch (SQLException failed) {
                if (!"40001".equals(failed.getSQLState()) || attempt == 5) {
                    throw failed;
                }
                Thread.sleep((10L << attempt) + ThreadLocalRandom.current().nextInt(10));
            }
        }
    }

    static long number(DataSource db, String query) throws SQLException {
        try (Connection connection = db.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getLong(1);
        }
    }
}
