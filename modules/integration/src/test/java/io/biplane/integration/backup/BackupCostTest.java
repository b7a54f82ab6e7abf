package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.MessageLine;
import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The bytes that backups take. {@code biplane bench features} measures their time. */
@Tag("slow")
class BackupCostTest extends BackupCluster {
    private static final int ROWS = 5_000;
    private static final int ROWS_PER_MESSAGE = 500;
    private static final String FINGERPRINTS = "SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t";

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

    @Test
    void when_oneRowInAHundredChanges_then_anIncrementalBackupIsSmall() {
        run("main", "CREATE TABLE t (k INT8 PRIMARY KEY, n INT8, v STRING)");
        PortClient.Connection connection =
                PortClient.create(test.sim, "outside").connect("n1");
        connection.send(MessageLine.bytes("Startup database=cluster:main/defaultdb user=root"));
        test.runFor(0.5);

        copy(connection, ROWS);
        run("main", "BACKUP INTO " + URI);
        run("other", "RESTORE FROM " + LATEST);
        assertThat(test.rows("other", FINGERPRINTS)).isEqualTo(test.rows("main", FINGERPRINTS));
        long fullBytes = storedBytes();
        run("main", "UPDATE t SET n = n + 1 WHERE k % 100 = 0", "BACKUP INTO " + LATEST);
        long incrementalBytes = storedBytes() - fullBytes;

        assertThat(incrementalBytes).isLessThanOrEqualTo(fullBytes * 5 / 100);
    }
}
