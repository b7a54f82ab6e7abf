package shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

@Entity
@Table(name = "orders")
class Order {
    /** Chosen by the client, so that a request can be repeated. */
    @Id
    private String request;

    private UUID number;
    private String sku;

    protected Order() {}

    Order(String request, String sku) {
        this.request = request;
        this.number = UUID.randomUUID();
        this.sku = sku;
    }

    UUID number() {
        return number;
    }
}
