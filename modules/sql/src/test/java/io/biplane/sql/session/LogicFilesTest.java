package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.admin.TenantIdentity;
import io.biplane.sql.exec.ServerLimits;
import io.biplane.sql.fixture.LogicTest;
import io.biplane.sql.fixture.MemoryFlows;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;
import io.biplane.sql.flow.FlowPlans;
import io.biplane.sql.types.KeyEncoding;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The files under {@code src/test/resources/sql}, over a ready store and under harder conditions.
 * Those have batches of 1, 2, 3 or 7 rows, so that every operator meets the end of one everywhere.
 */
class LogicFilesTest {
    static final Path FOLDER = Path.of("src/test/resources/sql");

    static Stream<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files
                    .filter(file -> file.toString().endsWith(".test"))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    /** RandomQueriesTest runs queries of the same generator in small batches and distributed. */
    static Stream<Path> writtenFiles() throws IOException {
        return files().filter(file -> !file.endsWith("postgresql_random.test"));
    }

    record Run(List<String> failures, Set<String> succeeded) {}

    private static final Map<Path, Run> PLAIN_RUNS = new ConcurrentHashMap<>();

    /** The file over a ready store. It runs once for all tests that ask. */
    static Run plainRun(Path file) {
        return PLAIN_RUNS.computeIfAbsent(file, _ -> {
            LogicTest test = new LogicTest(TestServer.of(MemoryKv.immediate(), tenant(file)));
            return new Run(test.run(file), test.succeeded());
        });
    }

    @ParameterizedTest
    @MethodSource("files")
    void when_statementsRun_then_resultsAreThoseOfTheFile(Path file) {
        assertThat(plainRun(file).failures()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("files")
    @Tag("slow")
    void when_theStoreAnswersLateAndInSmallPages_then_resultsAreTheSame(Path file) {
        assertThat(run(file, MemoryKv.paged(2), batchRows(file, 0))).isEmpty();
    }

    /** Each statement that is a transaction of its own fails once, at its commit or before. */
    @ParameterizedTest
    @Tag("slow")
    @MethodSource("writtenFiles")
    void when_everyStatementIsRestartedOnce_then_resultsAreTheSame(Path file) {
        String name = file.getFileName().toString();
        if (name.equals("session.test")) {
            // It shows row ids, of which a restart takes new ones.
            return;
        }
        MemoryKv store = MemoryKv.immediate().restarting();
        assertThat(run(file, store, batchRows(file, 1))).isEmpty();
        assertThat(store.restarts() > 0).isEqualTo(!name.endsWith("_admin.test"));
    }

    /** Files that show how a plan is distributed, or what the session's variables are. */
    private static final List<String> ABOUT_DISTRIBUTION =
            List.of("explain.test", "explain_shop.test", "session.test");

    /** Here and at the others batches are small, and every other time all statements restart. */
    @ParameterizedTest
    @Tag("slow")
    @MethodSource("writtenFiles")
    void when_otherInstancesHelpAndSomeOfThemFail_then_resultsAreTheSame(Path file) {
        if (ABOUT_DISTRIBUTION.contains(file.getFileName().toString())) {
            return;
        }
        for (int batchRows : List.of(batchRows(file, 2), batchRows(file, 3))) {
            MemoryKv store = MemoryKv.paged(2);
            if (batchRows % 2 == 1) {
                store.restarting();
            }
            int failPercent = batchRows == 3 || batchRows == 2 ? 30 : 0;
            MemoryFlows flows = new MemoryFlows(
                    store,
                    failPercent,
                    failPercent,
                    new FlowPlans(KeyEncoding.tenantPrefix(tenant(file).id()), MemoryFlows.NEWEST));
            ServerLimits limits = new ServerLimits(1L << 30, batchRows);
            TestServer server = TestServer.distributed(store, tenant(file), flows, limits);
            assertThat(new LogicTest(server).run(file)).as("%d rows", batchRows).isEmpty();
            assertThat(flows.counts.closed).isEqualTo(flows.counts.opened);
            assertThat(store.restarts() > 0)
                    .isEqualTo(batchRows % 2 == 1 && !file.toString().endsWith("_admin.test"));
        }
    }

    /** A file has each size in one of its four runs. Of two in a row, one has failing helpers. */
    private static int batchRows(Path file, int run) {
        int first = file.getFileName().toString().hashCode();
        return List.of(1, 2, 7, 3).get(Math.floorMod(first + run, 4));
    }

    private static List<String> run(Path file, MemoryKv store, int batchRows) {
        ServerLimits limits = new ServerLimits(1L << 30, batchRows);
        return new LogicTest(TestServer.limited(store, tenant(file), limits)).run(file);
    }

    private static TenantIdentity tenant(Path file) {
        boolean isSystem = file.getFileName().toString().startsWith("system_");
        return isSystem ? TenantIdentity.SYSTEM : new TenantIdentity(3, "main");
    }
}
