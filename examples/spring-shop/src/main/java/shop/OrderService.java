package shop;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class OrderService implements Checkout {
    private final Orders orders;
    private final Payments payments;
    private final Outbox outbox;

    OrderService(Orders orders, Payments payments, Outbox outbox) {
        this.orders = orders;
        this.payments = payments;
        this.outbox = outbox;
    }

    /** The retry is around the transaction, so each attempt has a new one. */
    @Override
    @Retried
    @Transactional
    public void place(String request, String sku) {
        if (!orders.existsById(request)) {
            Order order = orders.save(new Order(request, sku));
            payments.charge(request);
            outbox.add(order.number());
        }
    }
}
