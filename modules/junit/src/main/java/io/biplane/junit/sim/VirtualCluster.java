package io.biplane.junit.sim;

/** A virtual cluster; without another word that of the scenario's first load. */
public interface VirtualCluster {
    /** {@code main}. */
    String name();

    /** A session of its {@code root}. */
    Sql sql();

    /**
     * The version that is active in it: {@code 24.1}.
     *
     * @throws AssertionError for one that a statement has made, until its service has run
     */
    String version();
}
