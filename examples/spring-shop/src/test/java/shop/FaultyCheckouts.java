package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.transaction.annotation.Transactional;

/** Three forms of {@link OrderService}, each with a common bug. */
final class FaultyCheckouts {
    private FaultyCheckouts() {}

    /** The retry runs in the transaction that has failed, and never sees an error of the commit. */
    @Primary
    static class RetryInsideTheTransaction implements Checkout {
        @Autowired OrderService service;

        @Override
        @Transactional
        public void place(String request, String sku) {
            service.place(request, sku);
        }
    }

    /** The payment is an auto-committed insert, which may have succeeded when its connection breaks. */
    @Primary
    @Import(Steps.class)
    static class BlindRetry implements Checkout {
        @Autowired Steps steps;

        @Override
        public void place(String request, String sku) {
            steps.order(request, sku);
            steps.charge(request);
        }
    }

    static class Steps {
        @Autowired Orders orders;
        @Autowired Payments payments;
        @Autowired Outbox outbox;

        @Retried
        @Transactional
        public void order(String request, String sku) {
            if (!orders.existsById(request)) {
                outbox.add(orders.save(new Order(request, sku)).number());
            }
        }

        @Retried
        public void charge(String request) {
            payments.charge(request);
        }
    }

    /** The confirmation is sent from the transaction, which may still be rolled back. */
    @Primary
    static class MailBeforeTheCommit implements Checkout {
        @Autowired Orders orders;
        @Autowired Payments payments;
        @Autowired Mailer mailer;

        @Override
        @Retried
        @Transactional
        public void place(String request, String sku) {
            if (!orders.existsById(request)) {
                Order order = orders.save(new Order(request, sku));
                payments.charge(request);
                mailer.confirm(order.number());
            }
        }
    }
}
