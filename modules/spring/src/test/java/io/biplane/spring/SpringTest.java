package io.biplane.spring;

import static org.assertj.core.api.Assertions.assertThat;

import library.Cases;
import library.Library;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/** Runs the classes of {@link Cases}. JPA, Flyway and MockMvc are in examples/spring-shop. */
class SpringTest {
    private static final List<String> IN_A_SEED =
            List.of("started on biplane-seed", "closed on biplane-seed");

    @TempDir
    Path folder;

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
        var summary = new SummaryGeneratingListener();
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
    void each_run_has_its_own_context_inside_the_simulation() {
        assertPasses(Cases.Features.class, 1);
        // The first of the two seeds runs twice.
        assertThat(Library.EVENTS)
                .isEqualTo(Collections.nCopies(3, IN_A_SEED).stream()
                        .flatMap(List::stream)
                        .toList());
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
    void a_slice_uses_the_simulated_cluster() {
        assertPasses(Cases.Slice.class, 1);
    }

    @Test
    void a_context_that_does_not_start_shows_the_cause() {
        assertThat(failure(Cases.DoesNotStart.class))
                .hasMessageContainingAll("missing.sql", "was not found", "repeated exactly")
                .hasMessageNotContaining("MergedContextConfiguration");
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
    void a_real_web_server_is_refused() {
        assertThat(failure(Cases.WithServer.class))
                .hasMessageContainingAll("RANDOM_PORT", "@AutoConfigureMockMvc");
        assertThat(Library.EVENTS).isEmpty();
    }

    @Test
    void a_context_outside_the_simulation_is_refused() {
        assertThat(failure(Cases.OneInstance.class))
                .rootCause()
                .hasMessageContaining("remove @TestInstance(PER_CLASS)");
        assertThat(Library.EVENTS).isEmpty();
    }
}
