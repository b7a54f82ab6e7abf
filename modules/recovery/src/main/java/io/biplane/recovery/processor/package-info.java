/**
 * The ingestion processors of a standby. Each reads one partition from a node of the source, and
 * writes it to the destination's ranges.
 *
 * <p>Entry types: {@link io.biplane.recovery.processor.ProcessorService} runs a node's processors,
 * and {@link io.biplane.recovery.processor.ProcessorClient} is how the job's coordinator calls it.
 *
 * <pre>
 * coordinator             processor              source node
 *      | -- start --------> | -- next batch -------> |
 *      |                    | &lt;- versions, resolved - |
 *      |                    |   flush to the ranges  |
 *      | &lt;- durable times - |                        |
 *      | -- pull ---------> |                        |
 *      | -- stop ---------> |                        |
 * </pre>
 *
 * <p>Invariants: a resolved time is reported only after every version at or below it is durable. A
 * processor holds at most two buffers. It stops by itself when the coordinator stops pulling.
 *
 * <p>Leaves out: retries. Any error ends the processor, and the coordinator plans again.
 *
 * <p>Thread and time: all processors of a node share the service's actor.
 *
 * <p>Source: docs/reference/cockroachdb-replication.md §3.
 */
@NullMarked
package io.biplane.recovery.processor;

import org.jspecify.annotations.NullMarked;
