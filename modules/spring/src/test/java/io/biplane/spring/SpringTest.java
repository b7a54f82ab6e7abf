package io.biplane.spring;

import static org.assertj.core.api.Assertions.assertThat;

import library.Cases;
import library.Consuming;
import library.Copies;
import library.Library;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the classes of {@link Cases}. JPA, Flyway and MockMvc are in examples/spring-shop. */
class SpringTest {
    private static final List<String> IN_A_SEED =
            List.of("started on biplane-seed", "closed on biplane-seed");

    @TempDir
    Path folder;

    private final Map<String, String> entries = new ConcurrentHashMap<>();

    /** Stands for the database in {@code application.properties}. */
    private ServerSocketChannel database;

    @BeforeEach
    void listen() throws IOException {
        Library.EVENTS.clear();
        database = ServerSocketChannel.open()
                .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
        database.configureBlocking(false);
        System.setProperty("library.port", String.valueOf(database.socket().getLocalPort()));
    }

    @AfterEach
    void nothing_has_connected() throws IOException {
        try (var closing = database) {
            assertThat(closing.accept()).isNull();
        }
    }

    private TestExecutionSummary run(Class<?> tests) {
        var summary = new SummaryGeneratingListener() {
            @Override
            public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
                entries.putAll(entry.getKeyValuePairs());
            }
        };
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(tests))
                                .configurationParameter("biplane.out", folder + "/out")
                                .configurationParameter("biplane.corpus", folder + "/corpus")
                                .build(),
                        summary);
        return summary.getSummary();
    }

    private void assertPasses(Class<?> tests, int count) {
        TestExecutionSummary summary = run(tests);
        assertThat(summary.getFailures()).map(one -> one.getException()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(count);
    }

    private Throwable failure(Class<?> tests) {
        return run(tests).getFailures().getFirst().getException();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void each_run_has_its_own_context_inside_the_simulation_and_is_timed(CapturedOutput output) {
        assertPasses(Cases.Features.class, 1);
        // Two starts make the copy of the migrated stores.
        assertThat(Library.EVENTS)
                .isEqualTo(Collections.nCopies(2 + 2, IN_A_SEED).stream()
                        .flatMap(List::stream)
                        .toList());
        assertThat(entries.get("biplane.times"))
                .matches("cluster \\S+ s, migrations \\S+ s, context \\S+ s, test \\S+ s")
                .doesNotContain("cluster 0.00", "migrations 0.00", "context 0.00");
        assertThat(output.getOut())
                .contains("Features.work, per run: " + entries.get("biplane.times"));
    }

    @Test
    void a_bean_consumes_a_changefeed() {
        assertPasses(Consuming.class, 1);
    }

    @Test
    void a_copy_holds_the_migrations_before_the_first_statement_of_the_application() {
        assertPasses(Copies.Copied.class, 1);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Copies.ReadsTheClock.class,
                Copies.SetsAVariable.class,
                Copies.LeavesAJob.class,
                Copies.HasAZone.class,
                Copies.InAnotherDatabaseEachTime.class,
                Copies.WithHibernatesSchema.class,
                Copies.InJava.class
            })
    void no_copy_is_used_where_it_could_differ_from_migrating(Class<?> tests) {
        assertPasses(tests, 1);
    }

    @Test
    void virtual_threads_work() {
        assertPasses(Cases.OnVirtualThreads.class, 1);
    }

    @Test
    void an_ordinary_test_keeps_its_context_and_any_url_of_a_seed_is_simulated() {
        assertPasses(Cases.Mixed.class, 2);
        assertThat(Library.EVENTS)
                .filteredOn(event -> !IN_A_SEED.contains(event))
                .containsExactly("started on " + Thread.currentThread().getName());
    }

    @Test
    void each_instance_has_a_context_and_a_dead_one_is_not_closed() {
        assertPasses(Cases.TwoInstances.class, 1);
        assertThat(Library.EVENTS)
                .containsOnly("started on a-factory", "started on b-factory", "closed on b-close");
    }

    @Test
    void a_slice_uses_the_simulated_cluster_and_explains_why_no_commit_is_struck() {
        TestExecutionSummary summary = run(Cases.Slice.class);

        assertThat(summary.getTestsSucceededCount()).isOne();
        assertThat(summary.getFailures().getFirst().getException())
                .hasMessageContainingAll(
                        "vacuous",
                        "@Transactional rolls back",
                        "SELECT isbn",
                        "Last statements (2 of ",
                        "report.html",
                        "syntax error at or near \"FROM\" (character 35)")
                // Liquibase probes for its tables, and the pool's other connections only set
                // variables.
                .hasMessageNotContainingAny("hunter2", "ERROR 42P01", "connection 3");
    }

    @Test
    void a_context_that_does_not_start_is_tried_once_and_shows_the_cause() {
        assertThat(run(Cases.DoesNotStart.class).getFailures())
                .hasSize(2)
                .allSatisfy(one -> assertThat(one.getException())
                        .hasMessageContainingAll("missing.sql", "was not found")
                        .hasMessageNotContaining("MergedContextConfiguration"));
        assertThat(Library.EVENTS).isEqualTo(IN_A_SEED);
    }

    @Test
    void what_spring_only_logs_counts_as_uncaught() {
        assertThat(run(Cases.TasksThatThrow.class).getFailures())
                .map(one -> one.getException().getMessage())
                .satisfiesExactlyInAnyOrder(
                        text -> assertThat(text)
                                .contains("#assertion", "no such book", "repeated exactly"),
                        text -> assertThat(text)
                                .contains("#strict", "cracked", "repeated exactly"));
    }

    @Test
    void a_test_that_needs_the_port_of_a_server_is_refused() {
        assertThat(failure(Cases.WithPort.class))
                .hasMessageContainingAll("@LocalServerPort", "TestRestTemplate");
        assertThat(Library.EVENTS).isEmpty();
    }

    @Test
    void the_clients_of_a_random_port_need_no_server() {
        assertPasses(Cases.RandomPort.class, 1);
    }

    @Test
    void a_class_with_one_instance_and_a_container_starts_only_in_seeds_and_keeps_none() {
        assertPasses(Cases.OneInstance.class, 1);
        assertThat(Library.EVENTS).hasSize(4).isSubsetOf(IN_A_SEED);
    }

    @Test
    void a_wrapping_driver_stays_and_a_timeout_is_for_the_method_alone() {
        TestExecutionSummary summary = run(Cases.Wrapped.class);

        assertThat(summary.getFailures())
                .map(one -> one.getException().getMessage())
                .singleElement()
                .asString()
                .contains("too_long", "timed out after 100 ms");
        assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
    }
}
