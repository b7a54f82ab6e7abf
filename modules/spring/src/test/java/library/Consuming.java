package library;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Topics;

import library.Library.Books;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;

/** A bean consumes a feed in the application's own database. {@code SpringTest} runs it. */
@SpringBootTest
@Nodes(1)
public class Consuming {
    @BiplaneTest(seeds = 1)
    void gets_duplicates(
            @Autowired Books books, @Autowired JdbcTemplate jdbc, Topics topics, Chaos chaos) {
        jdbc.execute("CREATE TABLE gifts (title TEXT PRIMARY KEY)");
        jdbc.execute(
                "CREATE CHANGEFEED FOR gifts INTO 'kafka://broker' WITH min_checkpoint_frequency = '1s'");
        topics.consume("gifts", message -> books.add(message.key() + message.offset()));
        jdbc.update("INSERT INTO gifts VALUES ('Emma')");
        chaos.restartChangefeed();
        topics.catchUp();
        assertThat(books.count())
                .isGreaterThan(1)
                .isEqualTo(topics.read("gifts").size());
    }
}
