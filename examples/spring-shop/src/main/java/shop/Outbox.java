package shop;

import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Sends each committed confirmation at least once. */
@Component
class Outbox {
    private final JdbcClient jdbc;
    private final Mailer mailer;

    Outbox(JdbcClient jdbc, Mailer mailer) {
        this.jdbc = jdbc;
        this.mailer = mailer;
    }

    void add(UUID number) {
        jdbc.sql("INSERT INTO outbox VALUES (?)").param(number).update();
    }

    @Scheduled(fixedDelay = 500)
    void relay() {
        for (UUID number : jdbc.sql("SELECT number FROM outbox").query(UUID.class).list()) {
            mailer.confirm(number);
            jdbc.sql("DELETE FROM outbox WHERE number = ?").param(number).update();
        }
    }
}
