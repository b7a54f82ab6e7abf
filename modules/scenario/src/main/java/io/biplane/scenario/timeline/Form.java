package io.biplane.scenario.timeline;

/** How the value of a {@link Key} is written, and what its names must lead to. */
public enum Form {
    NODE,
    NODES,
    /** A machine without a node. */
    SPARE,
    SPARES,
    /** Nodes, or the machines of clients. */
    LINK_ENDS,
    /** The same, facing those of the key {@code from}. */
    OTHER_SIDE,
    /** Two or more lists of {@link #LINK_ENDS}. */
    SIDES,
    /** {@code everywhere}, or {@code with} a node. */
    CLIENTS_SIDE,
    ACTOR,
    RANGE,
    TABLE,
    VIRTUAL_CLUSTER,
    /** A virtual cluster beside the verb's own. */
    NEIGHBOUR,
    LOAD,
    LOADS,
    STREAM,
    /** Of a step; {@code all} means none. */
    STEP_ID,
    /** A section that gives the time to live of a name. */
    DNS_TTL,
    NAME,
    TEXT,
    BOOLEAN,
    SETTING,
    VERSION,
    REFUSAL,
    ROWS,
    DURATION,
    SIGNED_DURATION,
    FAILOVER_TIME,
    DELAY,
    LATENCY,
    SHARE,
    FACTOR,
    PPM,
    BANDWIDTH,
    CORES,
    CHECKS,
    STORE,
    DAMAGE
}
