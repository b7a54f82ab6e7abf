package io.biplane.junit.containers;

import io.biplane.junit.suite.DatabaseServer;
import io.biplane.junit.suite.Suite;

import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/** A {@link BiplaneContainer} for the generic {@code PostgreSQLContainer} of Testcontainers 1. */
@SuppressWarnings("deprecation") // Testcontainers 1 has no other class.
public class LegacyBiplaneContainer<S extends LegacyBiplaneContainer<S>>
        extends PostgreSQLContainer<S> {
    private final @Nullable DatabaseServer server =
            Suite.current().map(Suite::newServer).orElse(null);

    public LegacyBiplaneContainer(String image) {
        super(image);
    }

    public LegacyBiplaneContainer(DockerImageName image) {
        super(image);
    }

    @Override
    public void start() {
        if (server == null) {
            super.start();
        } else if (server.start()) {
            configure();
            runInitScriptIfRequired();
        }
    }

    @Override
    public void stop() {
        if (server == null) {
            super.stop();
        } else {
            server.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return server == null ? super.isRunning() : server.isRunning();
    }

    @Override
    public String getHost() {
        return server == null ? super.getHost() : DatabaseServer.HOST;
    }

    @Override
    public Integer getMappedPort(int port) {
        return server == null ? super.getMappedPort(port) : server.port();
    }

    @Override
    public String getDockerImageName() {
        return server == null ? super.getDockerImageName() : DatabaseServer.IMAGE;
    }

    @Override
    public String toString() {
        return server == null ? super.toString() : "a simulated cluster";
    }
}
