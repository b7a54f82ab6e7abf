package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.hibernate.SessionFactory;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.cfg.Configuration;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

import javax.sql.DataSource;

/** Hibernate on four threads, with ids and timestamps that it generates. */
@Nodes(1)
public class Mapped {
    @Entity(name = "Note")
    @Table(name = "notes")
    public static class Note {
        @Id
        @GeneratedValue
        UUID id;

        @CreationTimestamp
        Instant created;
    }

    @BiplaneTest(seeds = 2)
    void notes_are_stored(DataSource db, ExecutorService threads, Sql sql) throws Exception {
        sql.execute("CREATE TABLE notes (id UUID PRIMARY KEY, created TIMESTAMPTZ)");
        Configuration configuration = new Configuration().addAnnotatedClass(Note.class);
        configuration.getProperties().put(AvailableSettings.JAKARTA_NON_JTA_DATASOURCE, db);
        try (SessionFactory sessions = configuration.buildSessionFactory()) {
            Instant start = Instant.now();
            Callable<Object> write =
                    () -> sessions.fromTransaction(session -> session.merge(new Note()));
            for (Future<Object> written : threads.invokeAll(Collections.nCopies(4, write))) {
                written.get();
            }
            List<Note> notes = sessions.fromSession(session ->
                    session.createSelectionQuery("from Note", Note.class).getResultList());
            assertThat(notes)
                    .hasSize(4)
                    .allSatisfy(note -> assertThat(note.created)
                            .isBetween(start.minusMillis(1), Instant.now()));
        }
    }
}
