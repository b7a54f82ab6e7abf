package io.biplane.cli.workload;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.EOFException;
import java.io.IOException;
import java.util.concurrent.Callable;

/** {@code biplane workload init pgbench}. */
@Command(
        name = "workload",
        description =
                "Make and fill a load tool's tables in a cluster that serves, as a demo does.")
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

    @Parameters(index = "0", paramLabel = "init", description = "Make and fill the tables.")
    private Verb verb;

    @Parameters(index = "1", paramLabel = "pgbench", description = "For 'pgbench -n -S URL'.")
    private Tool tool;

    @Option(
            names = "--scale",
            paramLabel = "N",
            defaultValue = "1",
            description = "Branches, each with 100,000 accounts. Default: ${DEFAULT-VALUE}.")
    private int scale;

    @Option(
            names = "--url",
            paramLabel = "URL",
            defaultValue =
                    "postgresql://demo:demo@127.0.0.1:26256/defaultdb?options=-ccluster%3Ddemoapp",
            description = "Where. Default: a demo with its usual ports and password.")
    private String url;

    @Option(names = "--drop", description = "Replace tables that are there.")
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
        try (PostgresClient client = new PostgresClient(server)) {
            PgbenchTables tables = new PgbenchTables(scale, PgbenchTables.ACCOUNTS);
            if (isDropping) {
                tables.drop(client);
            }
            tables.create(client, line -> environment.err().print(line + "\n"));
            return CommandLine.ExitCode.OK;
        } catch (PostgresClient.Refused refused) {
            boolean isThere = refused.sqlState().equals(DUPLICATE_TABLE);
            throw CommandFailure.usage(
                    refused.getMessage() + (isThere ? "; --drop replaces the tables" : ""));
        } catch (EOFException closed) {
            throw CommandFailure.usage("the server has closed the connection");
        } catch (IOException failure) {
            throw CommandFailure.usage("no server at " + server.host() + ":" + server.port() + ": "
                    + failure.getMessage() + "; start one by 'biplane demo'");
        }
    }
}
