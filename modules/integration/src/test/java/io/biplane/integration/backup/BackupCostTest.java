package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints the costs of backups, and checks those that do not depend on the machine. */
@Tag("slow")
class BackupCostTest extends BackupCluster {
    private static final int ROWS = 100_000;
    private static final int ROWS_PER_MESSAGE = 500;
    private static final String FINGERPRINTS = "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t";

    /** CPU seconds of the simulation's thread, and virtual seconds. */
    private record Cost(double cpu, double virtual) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.2f s CPU, %.2f s virtual", cpu, virtual);
        }
    }

    private Cost measure(Runnable work) {
        long cpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        long virtualNanos = test.sim.nowNanos();
        work.run();
        return new Cost(
                (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpuNanos) / 1e9,
                (test.sim.nowNanos() - virtualNanos) / 1e9);
    }

    private void copy(PortClient.Connection connection, int rowCount) {
        connection.send(MessageLine.bytes("Query COPY t FROM STDIN"));
        for (int first = 0; first < rowCount; first += ROWS_PER_MESSAGE) {
            connection.send(MessageLine.bytes("CopyData "
                    + IntStream.range(first, first + ROWS_PER_MESSAGE)
                            .mapToObj(
                                    k -> k + "\t" + k % 97 + "\tthe description of row " + k + "\n")
                            .collect(Collectors.joining())));
            test.runUntil(() -> connection.taken == connection.sent, 60);
        }
        connection.send(MessageLine.bytes("CopyDone"));
        test.runUntil(
                () -> PostgresMessages.lines(connection.heard.toByteArray())
                        .contains("CommandComplete COPY " + rowCount),
                60);
    }

    private long storedBytes() {
        return objects().values().stream()
                .mapToLong(file -> file.array().length)
                .sum();
    }

    /** Returns the cost of a backup and its restore. */
    private Cost round(int rowCount) {
        test.close();
        test = TestCluster.withoutWireCheck(config());
        run("main", "CREATE TABLE t (k INT8 PRIMARY KEY, n INT8, v STRING)");
        PortClient.Connection connection =
                PortClient.create(test.sim, "outside").connect("n1");
        connection.send(MessageLine.bytes("Startup database=cluster:main/defaultdb user=root"));
        test.runFor(0.5);

        Cost copy = measure(() -> copy(connection, rowCount));
        Cost both = measure(() -> {
            run("main", "BACKUP INTO " + URI);
            run("other", "RESTORE FROM " + LATEST);
        });
        assertThat(test.rows("other", FINGERPRINTS)).isEqualTo(test.rows("main", FINGERPRINTS));
        long fullBytes = storedBytes();
        run("main", "UPDATE t SET n = n + 1 WHERE k % 100 = 0", "BACKUP INTO " + LATEST);
        long incrementalBytes = storedBytes() - fullBytes;

        System.out.println(rowCount + " rows: COPY " + copy + "; BACKUP and RESTORE " + both
                + "; full " + fullBytes + " bytes, incremental " + incrementalBytes);
        assertThat(incrementalBytes).isLessThanOrEqualTo(fullBytes * 5 / 100);
        return both;
    }

    @Test
    void when_thereAreTenTimesTheRows_then_theTimeGrowsNoFasterAndIncrementalsStaySmall() {
        Cost large = round(ROWS);
        Cost small = round(ROWS / 10);

        assertThat(large.virtual()).isLessThanOrEqualTo(11 * small.virtual());
    }
}
