package io.biplane.gateway.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.live.Endpoints;
import io.biplane.gateway.live.LiveSession;
import io.biplane.gateway.live.Ports;
import io.biplane.gateway.live.Sessions;

import jakarta.persistence.LockModeType;

import org.assertj.core.api.SoftAssertions;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.cfg.Configuration;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.domain.Example;
import org.springframework.data.domain.ExampleMatcher;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.data.repository.query.parser.Part;
import org.springframework.data.repository.query.parser.PartTree;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Every query keyword of Spring Data JPA and every function of Hibernate's CockroachDialect,
 * against a demo. The libraries' own lists say what "every" means, so an upgrade that adds one
 * fails here.
 */
@Tag("slow")
@Timeout(300)
class JpaQueriesTest {
    private static final Path FUNCTIONS = Path.of("src/test/resources/clients/hql-functions.txt");

    private static LiveSession demo;
    private static SessionFactory sessions;

    public interface Items extends JpaRepository<Item, Long> {
        List<Item> findByNameAndStock(String name, int stock);

        List<Item> findByNameIgnoreCaseOrStockEquals(String name, int stock);

        List<Item> findByNameNot(String name);

        List<Item> findByStockBetween(int low, int high);

        List<Item> findByStockLessThanOrStockGreaterThan(int low, int high);

        List<Item> findByStockLessThanEqualAndStockGreaterThanEqual(int high, int low);

        List<Item> findByMadeAfterAndMadeBefore(LocalDateTime first, LocalDateTime last);

        List<Item> findByNameIsNull();

        List<Item> findByNameIsNotNull();

        List<Item> findByNameLike(String pattern);

        List<Item> findByNameNotLike(String pattern);

        List<Item> findByNameStartingWith(String text);

        List<Item> findByNameEndingWith(String text);

        List<Item> findByNameContaining(String text);

        List<Item> findByNameNotContaining(String text);

        List<Item> findByNameContainingIgnoreCase(String text);

        List<Item> findByLabelsContaining(String label);

        List<Item> findByLabelsIsEmpty();

        List<Item> findByLabelsIsNotEmpty();

        List<Item> findByStockIn(List<Integer> stocks);

        List<Item> findByStockNotIn(List<Integer> stocks);

        List<Item> findDistinctByActiveTrue();

        List<Item> findFirstByActiveFalseOrderByStockDesc();

        List<Item> findTop2ByOrderByStockAsc();

        Page<Item> findByNameStartingWithIgnoreCase(String text, Pageable page);

        long countByActive(boolean active);

        boolean existsByName(String name);

        long deleteByStock(int stock);

        @Lock(LockModeType.PESSIMISTIC_WRITE)
        List<Item> findByStock(int stock);
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Ports ports = Ports.free(InetAddress.getLoopbackAddress(), 19_500, 3);
        demo = new LiveSession(
                Sessions.plan(1),
                Endpoints.plain(ports),
                folder.resolve("session"),
                Sessions.SILENT);
        sessions = new Configuration()
                .addAnnotatedClass(Item.class)
                .setProperty(
                        AvailableSettings.JAKARTA_JDBC_URL,
                        "jdbc:postgresql://127.0.0.1:%d/defaultdb?user=root&options=-ccluster%%3Ddemoapp"
                                .formatted(ports.balanced()))
                .setProperty(AvailableSettings.HBM2DDL_AUTO, "create-only")
                .setProperty(AvailableSettings.HBM2DDL_HALT_ON_ERROR, true)
                .setProperty(AvailableSettings.JSON_FUNCTIONS_ENABLED, true)
                .buildSessionFactory();
        sessions.inTransaction(session -> List.of(
                        new Item(1, "Tea"),
                        new Item(2, "50%_off"),
                        new Item(3, "tea\\pot"),
                        new Item(4, null))
                .forEach(session::persist));
    }

    @AfterAll
    static void stop() {
        try (LiveSession _ = demo;
                SessionFactory _ = sessions) {}
    }

    @Test
    void spring_data_runs_every_query_keyword() {
        EnumSet<Part.Type> untried = EnumSet.allOf(Part.Type.class);
        Arrays.stream(Items.class.getDeclaredMethods())
                .flatMap(method -> new PartTree(method.getName(), Item.class).getParts().stream())
                .forEach(part -> untried.remove(part.getType()));
        // These are for vectors and geometry, or for other stores than JPA.
        assertThat(untried)
                .containsOnly(Part.Type.NEAR, Part.Type.WITHIN, Part.Type.REGEX, Part.Type.EXISTS);

        sessions.inTransaction(session -> {
            Items items = new JpaRepositoryFactory(session).getRepository(Items.class);
            LocalDateTime february = LocalDateTime.of(2026, 2, 1, 0, 0);
            assertIds(items.findByNameAndStock("Tea", 1), 1);
            assertIds(items.findByNameIgnoreCaseOrStockEquals("TEA", 9), 1, 3);
            assertIds(items.findByNameNot("Tea"), 2, 3);
            assertIds(items.findByStockBetween(4, 9), 2, 3);
            assertIds(items.findByStockLessThanOrStockGreaterThan(4, 9), 1, 4);
            assertIds(items.findByStockLessThanEqualAndStockGreaterThanEqual(9, 4), 2, 3);
            assertIds(items.findByMadeAfterAndMadeBefore(february, february.plusMonths(1)), 2);
            assertIds(items.findByNameIsNull(), 4);
            assertIds(items.findByNameIsNotNull(), 1, 2, 3);
            assertIds(items.findByNameLike("_ea%"), 1, 3);
            assertIds(items.findByNameNotLike("_ea%"), 2);
            assertIds(items.findByNameStartingWith("50%"), 2);
            assertIds(items.findByNameEndingWith("\\pot"), 3);
            assertIds(items.findByNameContaining("_"), 2);
            assertIds(items.findByNameNotContaining("%"), 1, 3);
            assertIds(items.findByNameContainingIgnoreCase("EA"), 1, 3);
            assertIds(items.findByLabelsContaining("new"), 1);
            assertIds(items.findByLabelsIsEmpty(), 2, 3, 4);
            assertIds(items.findByLabelsIsNotEmpty(), 1);
            assertIds(items.findByStockIn(List.of(1, 16)), 1, 4);
            assertIds(items.findByStockNotIn(List.of(1, 16)), 2, 3);
            assertIds(items.findDistinctByActiveTrue(), 1, 3);
            assertIds(items.findFirstByActiveFalseOrderByStockDesc(), 4);
            assertIds(items.findTop2ByOrderByStockAsc(), 1, 2);
            assertIds(items.findByStock(4), 2);
            Page<Item> second = items.findByNameStartingWithIgnoreCase(
                    "t", PageRequest.of(1, 1, Sort.by("stock")));
            assertIds(second.getContent(), 3);
            assertThat(second.getTotalPages()).isEqualTo(2);
            ExampleMatcher byName = ExampleMatcher.matching()
                    .withStringMatcher(ExampleMatcher.StringMatcher.CONTAINING)
                    .withIgnorePaths("id", "stock", "weight", "active");
            Item probe = new Item();
            probe.name = "%";
            assertIds(items.findAll(Example.of(probe, byName)), 2);
            assertThat(items.countByActive(true)).isEqualTo(2);

            items.saveAndFlush(new Item(5, "Cup"));
            assertThat(items.existsByName("Cup")).isTrue();
            assertThat(items.deleteByStock(25)).isOne();
            assertThat(items.existsByName("Cup")).isFalse();
        });
    }

    @Test
    void hibernate_runs_every_function_of_its_dialect() throws IOException {
        List<String> lines = Files.readAllLines(FUNCTIONS).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        TreeSet<String> untried = sessions
                .unwrap(SessionFactoryImplementor.class)
                .getQueryEngine()
                .getSqmFunctionRegistry()
                .getValidFunctionKeys()
                .stream()
                .collect(Collectors.toCollection(TreeSet::new));
        lines.forEach(line -> List.of(line.split("\\W+")).forEach(untried::remove));

        SoftAssertions.assertSoftly(softly -> {
            // These two name columns of audit tables.
            softly.assertThat(untried).containsOnly("changesetid", "modificationtype");
            for (String line : lines) {
                String[] sides = line.split(" => ");
                softly.assertThat(results(sides[0])).as(sides[0]).isEqualTo(sides[1]);
            }
        });
    }

    @Test
    void a_native_query_sets_variables_from_parameters() {
        sessions.inTransaction(session -> {
            session.createNativeMutationQuery("SET LOCAL application_name = ?1")
                    .setParameter(1, "shop")
                    .executeUpdate();
            session.createNativeMutationQuery("SET LOCAL lock_timeout = ?1")
                    .setParameter(1, 2_000)
                    .executeUpdate();
            assertThat(session.createNativeQuery(
                                    "SELECT current_setting('application_name') || current_setting('lock_timeout')",
                                    String.class)
                            .getSingleResult())
                    .isEqualTo("shop2000");
        });
    }

    /** The rows as text, with floats rounded to six digits; or the error. */
    private static String results(String hql) {
        try {
            List<Object[]> rows = sessions.fromSession(
                    session -> session.createSelectionQuery(hql, Object[].class).getResultList());
            return rows.stream()
                    .map(row -> Arrays.stream(row)
                            .map(JpaQueriesTest::text)
                            .collect(Collectors.joining(" | ")))
                    .collect(Collectors.joining("; "));
        } catch (RuntimeException failure) {
            return failure.toString();
        }
    }

    private static String text(Object value) {
        return switch (value) {
            case Double real -> String.valueOf(Math.round(real * 1e6) / 1e6);
            case Object[] array -> Arrays.toString(array);
            case int[] array -> Arrays.toString(array);
            case byte[] bytes -> HexFormat.of().formatHex(bytes);
            case null, default -> String.valueOf(value);
        };
    }

    private static void assertIds(List<Item> found, Integer... ids) {
        assertThat(found).extracting(item -> (int) item.id).containsExactlyInAnyOrder(ids);
    }
}
