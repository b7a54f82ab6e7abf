package shop;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.cfg.Configuration;

/** {@link OrderService} with Hibernate. */
public class HibernateOrderService implements AutoCloseable {
    @Entity(name = "Stock")
    @Table(name = "stock")
    static class Stock {
        @Id String sku;
        int qty;
    }

    @Entity(name = "Order")
    @Table(name = "orders")
    static class Order {
        @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
        String sku;
        String req;
    }

    @Entity(name = "Payment")
    @Table(name = "payments")
    static class Payment {
        @Id @GeneratedValue UUID id;
        @Column(name = "order_id") long orderId;
        BigDecimal amount;
    }

    private final SessionFactory sessions;

    public HibernateOrderService(DataSource db) {
        var config = new Configuration().addAnnotatedClasses(Stock.class, Order.class, Payment.class);
        config.getProperties().put(AvailableSettings.JAKARTA_NON_JTA_DATASOURCE, db);
        sessions = config.buildSessionFactory();
    }

    /** Returns the order's id. A serialization failure is retried five times. */
    public long place(String sku, String req) throws SQLException, InterruptedException {
        for (int attempt = 0; ; attempt++) {
            try {
                return sessions.fromTransaction(session -> place(session, sku, req));
            } catch (PersistenceException e) {
                SQLException cause = sqlCause(e);
                if (!"40001".equals(cause.getSQLState()) || attempt == 5) throw cause;
                Thread.sleep((10L << attempt) + ThreadLocalRandom.current().nextInt(10));
            }
        }
    }

    private static long place(Session session, String sku, String req) {
        // Not session.find with a lock mode, which returns null when the connection breaks.
        Stock stock = session.createSelectionQuery("from Stock where sku = :sku", Stock.class)
                .setParameter("sku", sku)
                .setLockMode(LockModeType.PESSIMISTIC_WRITE)
                .getSingleResult();
        stock.qty--;
        var order = new Order();
        order.sku = sku;
        order.req = req;
        session.persist(order);
        var payment = new Payment();
        payment.orderId = order.id;
        payment.amount = new BigDecimal("9.99");
        session.persist(payment);
        return order.id;
    }

    private static SQLException sqlCause(PersistenceException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql) return sql;
        }
        throw e;
    }

    @Override
    public void close() {
        sessions.close();
    }
}
