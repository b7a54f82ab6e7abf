package shop;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class Payments {
    private final JdbcClient jdbc;

    Payments(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void charge(String request) {
        jdbc.sql("INSERT INTO payments (request) VALUES (?)").param(request).update();
    }
}
