package library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.Scenario;
import io.biplane.junit.sim.Apps;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.InstanceDownException;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.spring.SpringApp;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletResponse;

import library.Library.Bell;
import library.Library.Books;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.mockito.Mock;
import org.mockito.junit.jupiter.MockitoExtension;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.resttestclient.TestRestTemplate;
import org.springframework.boot.resttestclient.autoconfigure.AutoConfigureRestTestClient;
import org.springframework.boot.resttestclient.autoconfigure.AutoConfigureTestRestTemplate;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.webtestclient.autoconfigure.AutoConfigureWebTestClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.multipart.MultipartFile;
import org.testcontainers.postgresql.PostgreSQLContainer;

import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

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
            assertThat(Copies.isCopied(sql, "books")).isNotEqualTo(isVirtual);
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

    @TestPropertySource(
            properties = {"spring.threads.virtual.enabled=true", "biplane.copy-migrations=false"})
    public static class OnVirtualThreads extends Features {
        OnVirtualThreads(@Autowired Books books, @Autowired Environment environment) {
            super(books, environment);
        }

        @Override
        @BiplaneTest(seeds = 1)
        void work(Chaos chaos, Sql sql, SimClock clock) {
            super.work(chaos, sql, clock);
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
            @Scenario(set = "setup=[src/test/resources/db/reader.sql]")
            void chaos(@Value("${library.port}") int port, @Autowired DataSource bean, Sql sql)
                    throws SQLException {
                try (Connection pooled = pool.getConnection();
                        Connection injected = bean.getConnection();
                        Connection own = DriverManager.getConnection(
                                "jdbc:postgresql://127.0.0.1:" + port
                                        + "/other?socketTimeout=9&options=-c%20statement_timeout=6s")) {
                    assertThat(pooled.getNetworkTimeout()).isEqualTo(7_000);
                    assertThat(own.getNetworkTimeout()).isEqualTo(9_000);
                    assertThat(statementTimeout(pooled)).isEqualTo("8000");
                    assertThat(statementTimeout(own)).isEqualTo("6000");
                    pooled.createStatement().execute("CREATE TABLE t (k INT PRIMARY KEY)");
                    assertThatThrownBy(() -> own.createStatement().execute("SELECT * FROM t"))
                            .hasMessageContaining("does not exist");
                    assertThat(identity(pooled)).isEqualTo("librarian@library");
                    assertThat(identity(own)).isEqualTo("root@other");
                    assertThat(identity(injected)).isEqualTo("librarian@library");
                    pooled.createStatement()
                            .execute(
                                    "ALTER DATABASE library CONFIGURE ZONE USING gc.ttlseconds = 60");
                    assertThat(sql.query("SELECT * FROM t WHERE k = $1", 1)).isEmpty();
                    sql.transaction("INSERT INTO t VALUES (1)");
                }
                try (Connection admin = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:"
                        + port + "/library?user=admin&sslmode=require")) {
                    assertThat(identity(admin)).isEqualTo("root@library");
                }
                try (Connection reader = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + port + "/library?user=reader")) {
                    assertThatThrownBy(() -> reader.createStatement().execute("SELECT * FROM t"))
                            .hasMessageContaining("privilege");
                }
            }
        }
    }

    static String identity(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true))
                .queryForObject("SELECT current_user || '@' || current_database()", String.class);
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

    @JdbcTest(
            properties = {"spring.liquibase.url=jdbc:h2:mem:books", "biplane.copy-migrations=false"
            })
    @Nodes(1)
    public static class Slice {
        @BiplaneTest(seeds = 1)
        void test(@Autowired JdbcTemplate jdbc) {
            assertThat(jdbc.update("INSERT INTO books VALUES ('Emma')")).isOne();
            // Biplane's level, which Spring Boot has reset to the root's.
            assertThat(LoggerFactory.getLogger("akka").isWarnEnabled()).isTrue();
        }

        @BiplaneTest(seeds = 1)
        void vacuous(@Autowired JdbcTemplate jdbc, Chaos chaos, SimClock clock) {
            clock.run("200ms");
            chaos.loseCommitReply();
            jdbc.update("INSERT INTO books VALUES ('Emma')");
            assertThatThrownBy(() -> jdbc.execute("SELECT isbn FROM books")).isNotNull();
            assertThatThrownBy(() -> jdbc.execute("SELECT 'hunter2' AS password FROM FROM"))
                    .isNotNull();
        }
    }

    @SpringBootTest(properties = "spring.liquibase.change-log=classpath:missing.sql")
    @Nodes(1)
    public static class DoesNotStart {
        @BiplaneTest
        void test() {}

        @BiplaneTest
        void another() {}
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
    public static class WithPort {
        @LocalServerPort
        int port;

        @BiplaneTest
        void test() {}
    }

    @SpringBootTest(
            webEnvironment = WebEnvironment.RANDOM_PORT,
            properties = {
                "spring.main.web-application-type=servlet",
                "spring.liquibase.enabled=false",
                "server.servlet.context-path=/desk"
            })
    @SuppressWarnings("removal") // Existing suites use TestRestTemplate.
    @AutoConfigureTestRestTemplate
    @AutoConfigureRestTestClient
    @AutoConfigureWebTestClient
    @Import(Desk.class)
    @Nodes(1)
    public static class RandomPort {
        @Autowired
        TestRestTemplate template;

        @BiplaneTest(seeds = 1)
        void test(@Autowired RestTestClient rest, @Autowired WebTestClient web) throws IOException {
            var answer = template.getForEntity("/sum/2", String.class);
            assertThat(answer.getBody()).isEqualTo("3");
            assertThat(answer.getHeaders().get("Filtered")).containsExactly("yes");
            assertThat(template.withBasicAuth("a", "b").getForObject("/sum/3", String.class))
                    .isEqualTo("4");
            rest.get().uri("/sum/4").exchange().expectBody(String.class).isEqualTo("5");
            web.get().uri("/sum/5").exchange().expectBody(String.class).isEqualTo("6");
            rest.get().uri("/sum/many").exchange().expectStatus().isEqualTo(500);

            assertThat(template.getForObject("/later/6", String.class)).isEqualTo("7");
            rest.get().uri("/later/many").exchange().expectStatus().isEqualTo(500);
            web.get().uri("/later/7").exchange().expectBody(String.class).isEqualTo("8");

            var form = new LinkedMultiValueMap<String, Object>();
            form.add("title", "Émile");
            form.add("scan", new ClassPathResource("db/reader.sql"));
            String filed =
                    "Émile reader.sql " + new ClassPathResource("db/reader.sql").contentLength();
            assertThat(template.postForObject("/scans", form, String.class)).isEqualTo(filed);
            rest.post()
                    .uri("/scans")
                    .body(form)
                    .exchange()
                    .expectBody(String.class)
                    .isEqualTo(filed);
        }
    }

    @RestController
    static class Desk {
        @Autowired
        JdbcTemplate jdbc;

        @Bean
        static Filter filter() {
            return (request, response, chain) -> {
                ((HttpServletResponse) response).addHeader("Filtered", "yes");
                chain.doFilter(request, response);
            };
        }

        @PostMapping("/scans")
        String file(@RequestParam String title, @RequestParam MultipartFile scan) {
            return title + " " + scan.getOriginalFilename() + " " + scan.getSize();
        }

        @GetMapping("/later/{n}")
        Callable<String> later(@PathVariable String n) {
            return () -> sum(n);
        }

        @GetMapping("/sum/{n}")
        String sum(@PathVariable String n) {
            return jdbc.queryForObject("SELECT 1 + ?::INT", String.class, n);
        }
    }

    @SpringBootTest(properties = "spring.liquibase.enabled=false")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @Import(Containers.class)
    @Nodes(1)
    public static class OneInstance {
        public static final List<Reference<Object>> POOLS = new CopyOnWriteArrayList<>();

        private final JdbcTemplate jdbc;

        OneInstance(@Autowired JdbcTemplate jdbc) {
            this.jdbc = Objects.requireNonNull(jdbc);
        }

        @BeforeAll
        void add() {
            jdbc.update("INSERT INTO books VALUES ('Emma')");
        }

        @BiplaneTest(seeds = 2)
        void test(Sql sql, @Autowired DataSource pool) throws SQLException {
            POOLS.add(new WeakReference<>(pool));
            assertThat(sql.query("SELECT count(*) FROM books")).containsExactly(List.of(1L));
            try (Connection connection = pool.getConnection()) {
                assertThat(identity(connection)).isEqualTo("clerk@branch");
                assertThat(connection.getNetworkTimeout()).isEqualTo(5_000);
            }
        }

        /** JUnit still has the stores of the class. */
        @AfterAll
        static void forgotten() {
            System.gc();
            assertThat(POOLS).hasSize(2);
            assertThat(POOLS.getFirst().get()).isNull();
        }
    }

    static class Containers {
        @Bean
        @ServiceConnection
        static PostgreSQLContainer database() {
            return new PostgreSQLContainer("postgres:18")
                    .withDatabaseName("branch")
                    .withUsername("clerk")
                    .withUrlParam("socketTimeout", "5")
                    .withInitScript("db/changelog/books.sql");
        }
    }

    @SpringBootTest(
            properties = {
                "spring.liquibase.enabled=false",
                "spring.datasource.url=jdbc:counting:postgresql://${DB_HOST}/bank?socketTimeout=3",
                "spring.datasource.driver-class-name=library.CountingDriver"
            })
    @Nodes(1)
    public static class Wrapped {
        @BiplaneTest(seeds = 1)
        void test(@Autowired DataSource pool) throws SQLException {
            try (Connection connection = pool.getConnection()) {
                assertThat(CountingDriver.CONNECTS).hasPositiveValue();
                assertThat(identity(connection)).isEqualTo("root@bank");
                assertThat(connection.getNetworkTimeout()).isEqualTo(3_000);
            }
        }

        @BiplaneTest(seeds = 1)
        @Timeout(value = 100, unit = TimeUnit.MILLISECONDS)
        void shorter_than_the_start() {}

        @BiplaneTest(seeds = 1)
        @Timeout(value = 100, unit = TimeUnit.MILLISECONDS)
        void too_long(SimClock clock) {
            clock.run("50m");
        }
    }
}
