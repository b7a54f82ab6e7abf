package io.biplane.junit.suite;

import io.biplane.gateway.served.ServedCluster;

/** An empty virtual cluster with a port of its own, in place of a database's container. */
public final class DatabaseServer {
    public static final String HOST = ServedCluster.HOST;

    /** Stands for the image, which Testcontainers would ask Docker for. */
    public static final String IMAGE = "postgres";

    private final Suite suite;

    /** Of the virtual cluster; empty while there is none. */
    private String name = "";

    private int port;
    private boolean isRunning;

    /** Whether it was stopped at the end of a class, whose repetitions need its tables. */
    private boolean isKept;

    DatabaseServer(Suite suite) {
        this.suite = suite;
    }

    /** Returns whether its virtual cluster is new, so that initial scripts must run. */
    public synchronized boolean start() {
        boolean isNew = name.isEmpty();
        if (isNew) {
            String claimed = suite.claimName();
            port = suite.create(claimed);
            name = claimed;
        }
        isRunning = true;
        return isNew;
    }

    public synchronized void stop() {
        ClassRun run = suite.classRun;
        isKept = isKept || isRunning && run != null && run.keeps(this);
        isRunning = false;
        dropIfUnused();
    }

    /** Its class has been repeated. */
    synchronized void release() {
        isKept = false;
        dropIfUnused();
    }

    private void dropIfUnused() {
        if (!isKept && !isRunning && !name.isEmpty()) {
            suite.drop(name, port);
            name = "";
        }
    }

    public synchronized boolean isRunning() {
        return isRunning;
    }

    /** @throws IllegalStateException before the start, as Testcontainers does */
    public synchronized int port() {
        if (name.isEmpty()) {
            throw new IllegalStateException(
                    "the container has no port before it is started: call start(), or annotate it with @Container");
        }
        return port;
    }
}
