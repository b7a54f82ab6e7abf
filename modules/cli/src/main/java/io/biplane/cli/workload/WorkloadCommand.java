package io.biplane.cli.workload;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** {@code biplane workload init pgbench}. */
@Command(
        name = "workload",
        description =
                "Create and fill the tables of a load generator in a running cluster, such as a demo.")
public final class WorkloadCommand implements Callable<Integer> {
    private static final int SCALE_MAX = 10_000;
    private static final String DUPLICATE_TABLE = "42P07";

    private final CliEnvironment environment;

    /** What is done with a workload. */
    enum Verb {
        INIT
    }

    /** Which tables. */
    enum Tool {
        PGBENCH
    }

    @Parameters(index = "0", paramLabel = "init", description = "Create and fill the tables.")
    private Verb verb;

    @Parameters(index = "1", paramLabel = "pgbench", description = "For 'pgbench -n -S URL'.")
    private Tool tool;

    @Option(
            names = "--scale",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Number of branches, each with 100,000 accounts. Default: ${DEFAULT-VALUE}.")
    private int scale;

    @Option(
            names = "--url",
            paramLabel = "URL",
            defaultValue =
                    "postgresql://demo:demo@127.0.0.1:26256/defaultdb?options=-ccluster%3Ddemoapp",
            description =
                    "URL of the cluster. Default: a demo with its default ports and password.")
    private String url;

    @Option(names = "--drop", description = "Replace existing tables.")
    private boolean isDropping;

    @Mixin
    private HelpFlag help;

    /** A command whose progress goes to standard error. */
    public WorkloadCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        if (scale < 1 || scale > SCALE_MAX) {
            throw CommandFailure.usage("--scale " + scale + " is not between 1 and " + SCALE_MAX);
        }
        PostgresUrl server = PostgresUrl.parse(url);
        try (Connection connection = server.connect()) {
            PgbenchTables tables = new PgbenchTables(scale, PgbenchTables.ACCOUNTS);
            if (isDropping) {
                tables.drop(connection);
            }
            tables.create(connection, line -> environment.err().print(line + "\n"));
            return CommandLine.ExitCode.OK;
        } catch (SQLException failure) {
            throw CommandFailure.usage(server.describe(failure)
                    + (DUPLICATE_TABLE.equals(failure.getSQLState())
                            ? "; --drop replaces the tables"
                            : ""));
        }
    }
}
