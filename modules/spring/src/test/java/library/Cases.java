package library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Apps;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.InstanceDownException;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.spring.SpringApp;

import library.Library.Bell;
import library.Library.Books;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.mockito.Mock;
import org.mockito.junit.jupiter.MockitoExtension;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.junit.jupiter.SpringExtension;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

/** Test classes as users write them. {@code SpringTest} runs them. */
public final class Cases {
    private Cases() {}

    static class AddsABook implements BeforeEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) {
            SpringExtension.getApplicationContext(context)
                    .getBean(JdbcTemplate.class)
                    .update("INSERT INTO books VALUES ('Emma')");
        }
    }

    @SpringBootTest
    @ExtendWith({MockitoExtension.class, AddsABook.class})
    @Nodes(1)
    public static class Features {
        private final Books books;
        private final boolean isVirtual;

        @MockitoBean
        Bell bell;

        @Mock
        Runnable task;

        Features(@Autowired Books books, @Autowired Environment environment) {
            this.books = books;
            this.isVirtual = environment.containsProperty("spring.threads.virtual.enabled");
        }

        @BiplaneTest(seeds = 2)
        void work(Chaos chaos, Sql sql, SimClock clock) {
            chaos.failCommit();
            books.add("Ulysses");
            verify(bell, times(2)).ring("add");
            assertThat(sql.query("SELECT count(*) FROM books")).containsExactly(List.of(2L));

            Runnable count = () -> {
                assertThat(books.count()).isEqualTo(2);
                task.run();
            };
            var first = books.asynchronously(count);
            var second = books.asynchronously(count);
            assertThat(first.join()).isNotSameAs(second.join());
            assertThat(first.join().isVirtual()).isEqualTo(isVirtual);
            verify(task, times(2)).run();
            verify(bell).ring("count");

            clearInvocations(bell);
            clock.run("6s");
            verify(bell, times(3)).ring("tick");
        }
    }

    @TestPropertySource(properties = "spring.threads.virtual.enabled=true")
    public static class OnVirtualThreads extends Features {
        OnVirtualThreads(@Autowired Books books, @Autowired Environment environment) {
            super(books, environment);
        }
    }

    @SpringBootTest(properties = "spring.liquibase.enabled=false")
    @Nodes(1)
    public static class Mixed {
        @Value("${spring.datasource.url}")
        String url;

        @Autowired
        DataSource pool;

        @Test
        void ordinary() {
            assertThat(url).startsWith("jdbc:postgresql://127.0.0.1:");
        }

        @Nested
        class Inner {
            @BiplaneTest(seeds = 1)
            void chaos(@Value("${library.port}") int port) throws SQLException {
                try (Connection pooled = pool.getConnection();
                        Connection own = DriverManager.getConnection(
                                "jdbc:postgresql://127.0.0.1:" + port
                                        + "/other?socketTimeout=9&options=-c%20statement_timeout=6s")) {
                    assertThat(pooled.getNetworkTimeout()).isEqualTo(7_000);
                    assertThat(own.getNetworkTimeout()).isEqualTo(9_000);
                    assertThat(statementTimeout(pooled)).isEqualTo("8000");
                    assertThat(statementTimeout(own)).isEqualTo("6000");
                    pooled.createStatement().execute("CREATE TABLE t (k INT PRIMARY KEY)");
                    own.createStatement().execute("SELECT * FROM t");
                }
            }
        }
    }

    private static String statementTimeout(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true))
                .queryForObject("SHOW statement_timeout", String.class);
    }

    @Nodes(1)
    public static class TwoInstances {
        @SpringBootTest(properties = {"spring.liquibase.enabled=false", "library.branch=none"})
        static class WithoutMigrations {}

        @BiplaneTest(seeds = 1)
        void one_dies_after_its_commit(Apps apps, Chaos chaos, Sql sql) throws Exception {
            var a = apps.start("a", SpringApp.of(Library.class));
            var b = apps.start("b", SpringApp.of(WithoutMigrations.class, "library.branch=b"));
            assertThat(b.get().getEnvironment().getProperty("library.branch")).isEqualTo("b");

            chaos.afterCommit("books").kill(a);
            b.run(context -> context.getBean(Books.class).add("Emma"));
            assertThatThrownBy(
                            () -> a.run(context -> context.getBean(Books.class).add("Ulysses")))
                    .isInstanceOf(InstanceDownException.class);
            b.run(context -> context.getBean(Books.class).add("Persuasion"));
            assertThat(sql.query("SELECT count(*) FROM books")).containsExactly(List.of(3L));
        }
    }

    @JdbcTest(properties = "spring.liquibase.url=jdbc:h2:mem:books")
    @Nodes(1)
    public static class Slice {
        @BiplaneTest(seeds = 1)
        void test(@Autowired JdbcTemplate jdbc) {
            assertThat(jdbc.update("INSERT INTO books VALUES ('Emma')")).isOne();
            // Biplane's level, which Spring Boot has reset to the root's.
            assertThat(LoggerFactory.getLogger("akka").isWarnEnabled()).isTrue();
        }
    }

    @SpringBootTest(properties = "spring.liquibase.change-log=classpath:missing.sql")
    @Nodes(1)
    public static class DoesNotStart {
        @BiplaneTest(seeds = 1)
        void test() {}
    }

    @SpringBootTest(properties = "spring.liquibase.enabled=false")
    @Nodes(1)
    public static class TasksThatThrow {
        @MockitoBean
        Bell bell;

        @BiplaneTest(seeds = 1)
        void assertion(@Autowired Books books, SimClock clock) {
            books.andForget(() -> {
                throw new AssertionError("no such book");
            });
            clock.run("10ms");
        }

        @BiplaneTest(seeds = 1)
        void tolerated(Sql sql, SimClock clock) {
            sql.query("SELECT 1");
            doThrow(new IllegalStateException("cracked")).when(bell).ring("tick");
            clock.run("3s");
        }

        @BiplaneTest(seeds = 1)
        void strict(Sql sql, SimClock clock) {
            Expect.noUncaughtExceptions();
            tolerated(sql, clock);
        }
    }

    @SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
    public static class WithServer {
        @BiplaneTest
        void test() {}
    }

    @SpringBootTest
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    public static class OneInstance {
        @BiplaneTest
        void test() {}
    }
}
