package io.biplane.recovery.processor;

/** The first byte of a request to {@link ProcessorService}. A processor's id follows it. */
enum Operation {
    /** Answered at once, and with nothing. The id is ignored. */
    PING,
    /** A {@link ProcessorSpec} follows the id. Answered like {@link #PULL}. */
    START,
    /** Answered with the processor's durable frontier. */
    PULL,
    /** Answered at once, and with nothing. */
    STOP
}
