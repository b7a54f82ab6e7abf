package io.biplane.cli.flags;

import io.biplane.runner.live.DemoRequest.Access;
import io.biplane.runner.live.DemoRequest.Files;
import io.biplane.runner.live.DemoRequest.FirstPorts;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;

import org.jspecify.annotations.NullMarked;

import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Flags of the commands that serve a simulated cluster: ports, security and files. */
@NullMarked
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class AccessFlags {
    private static final int STANDBY_PORT_OFFSET = 100;

    @Option(
            names = "--insecure",
            description = "Use no TLS and no passwords; clients connect as root.")
    private boolean isInsecure;

    @Option(
            names = "--listen-host",
            paramLabel = "HOST",
            defaultValue = "127.0.0.1",
            description = "Address to listen on. Default: ${DEFAULT-VALUE}.")
    private String host;

    @Option(
            names = "--sql-port",
            paramLabel = "N",
            defaultValue = "26257",
            description = "SQL port of the first node. Later nodes count up from it, and the load"
                    + " balancer uses the port below it. If a port is in use, the next free block"
                    + " is taken. Default: ${DEFAULT-VALUE}.")
    private int sqlPort;

    @Option(
            names = "--http-port",
            paramLabel = "N",
            defaultValue = "8080",
            description = "HTTP port of the first node (web console, metrics, health). Later nodes"
                    + " count up from it. Default: ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--console-port",
            paramLabel = "N",
            description = "Port of the web console, which stays open when nodes are down. If it is"
                    + " in use, the next free port is taken. Default: the port below --http-port.")
    private Optional<Integer> consolePort = Optional.empty();

    @Option(
            names = "--listening-url-file",
            paramLabel = "FILE",
            description = "Write the connection URL to this file once clients can connect.")
    private Optional<Path> urlFile = Optional.empty();

    @Option(
            names = "--certs-dir",
            paramLabel = "DIR",
            description =
                    "Folder for the server's certificate, which is created on first use. Default:"
                            + " ~/.biplane/certs.")
    private Optional<Path> certificates = Optional.empty();

    @Option(
            names = "--socket-dir",
            paramLabel = "DIR",
            description =
                    "Also listen on Unix sockets. Only their owner can use them, and root needs"
                            + " no password there.")
    private Optional<Path> sockets = Optional.empty();

    @Option(
            names = "--external-io-dir",
            paramLabel = "DIR",
            description =
                    "Keep nodelocal:// backups in this folder, so that another demo can restore them.")
    private Optional<Path> externalIo = Optional.empty();

    @Option(
            names = "--log-dir",
            paramLabel = "DIR",
            description = "Append the log of each node to a file in this folder.")
    private Optional<Path> logs = Optional.empty();

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Record the session to this file, for 'biplane replay FILE'.")
    private Optional<Path> recording = Optional.empty();

    /** Where the session is to be kept. */
    public Optional<Path> recording() {
        return recording;
    }

    /** What the flags ask for. Without ports of its own, a second cluster's are 100 higher. */
    public Access access(
            CliEnvironment environment,
            Optional<Integer> standbySqlPort,
            Optional<Integer> standbyHttpPort) {
        // The load balancer's port lies before the first node's.
        checkPort("--sql-port", sqlPort, 2);
        checkPort("--http-port", httpPort, 1);
        consolePort.ifPresent(port -> checkPort("--console-port", port, 1));
        standbySqlPort.ifPresent(port -> checkPort("--standby-sql-port", port, 2));
        standbyHttpPort.ifPresent(port -> checkPort("--standby-http-port", port, 1));
        List<FirstPorts> ports = List.of(
                new FirstPorts(sqlPort, httpPort),
                new FirstPorts(
                        standbySqlPort.orElse(sqlPort + STANDBY_PORT_OFFSET),
                        standbyHttpPort.orElse(httpPort + STANDBY_PORT_OFFSET)));
        return new Access(
                host,
                ports,
                consolePort.orElse(Math.max(1, httpPort - 1)),
                password(environment),
                files(environment));
    }

    private static void checkPort(String flag, int port, int least) {
        if (port < least) {
            throw CommandFailure.usage(flag + " has to be " + least + " or more, is " + port
                    + "; leave it out, and the next free ports are taken");
        }
    }

    private Files files(CliEnvironment environment) {
        Optional<Path> kept = certificates.or(
                () -> environment.variable("HOME").map(home -> Path.of(home, ".biplane", "certs")));
        return new Files(urlFile, kept, sockets, externalIo, logs);
    }

    private Optional<String> password(CliEnvironment environment) {
        return isInsecure
                ? Optional.empty()
                : environment.variable("BIPLANE_DEMO_PASSWORD").or(() -> Optional.of("demo"));
    }
}
