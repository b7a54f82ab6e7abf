package io.biplane.testbed.client;

import io.biplane.kernel.trace.Stage;

/** Where a client stands; told under its name. */
public enum ClientStage implements Stage {
    /**
     * It has no session and makes one; about the node it tries, or until it has one the node it
     * rather avoids, empty for none.
     */
    CONNECT,
    /** It has a session; about its node. */
    CONNECTED,
    /** It has sent a statement; about the session's node. */
    SEND,
    /** It waits between two statements of a transaction, as its workload says. */
    THINK,
    /** It sends no new operation; about the reason. */
    HELD
}
