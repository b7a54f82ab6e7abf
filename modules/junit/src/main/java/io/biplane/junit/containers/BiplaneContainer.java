package io.biplane.junit.containers;

import io.biplane.junit.suite.DatabaseServer;
import io.biplane.junit.suite.Suite;

import org.jspecify.annotations.Nullable;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * An empty virtual cluster if the property {@code biplane} is set, and otherwise the real
 * container. Its database, user, URL parameters and init scripts count in both.
 */
public class BiplaneContainer extends PostgreSQLContainer {
    private final @Nullable DatabaseServer server =
            Suite.current().map(Suite::newServer).orElse(null);

    public BiplaneContainer(String image) {
        super(image);
    }

    public BiplaneContainer(DockerImageName image) {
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
