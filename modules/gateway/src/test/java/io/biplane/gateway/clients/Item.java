package io.biplane.gateway.clients;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;

import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.List;

/** The entity of {@link JpaQueriesTest}. All but its name follow from its id. */
@Entity(name = "Item")
class Item {
    @Id
    long id;

    String name;
    int stock;
    double weight;
    BigDecimal price;
    boolean active;
    LocalDateTime made;
    Long[] sizes;

    @JdbcTypeCode(SqlTypes.JSON)
    String doc;

    @Enumerated(EnumType.STRING)
    Library.Genre genre = Library.Genre.ESSAY;

    @ElementCollection
    List<String> labels;

    Item() {}

    Item(int id, String name) {
        this.id = id;
        this.name = name;
        stock = id * id;
        weight = id / 2.0;
        price = BigDecimal.valueOf(125L * id, 2);
        active = id % 2 == 1;
        made = LocalDateTime.of(2026, id, 10, 13, 45, 56);
        sizes = new Long[] {3L, (long) id, 3L};
        doc = "{\"a\": " + id + ", \"b\": [1, 2]}";
        labels = id == 1 ? List.of("new") : List.of();
    }
}
