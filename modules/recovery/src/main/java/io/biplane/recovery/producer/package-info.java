/**
 * The source's side of a replication stream.
 *
 * <p>Entry types: {@link io.biplane.recovery.producer.ProducerService} answers standbys on every
 * node. {@link io.biplane.recovery.producer.ProducerJobs} creates and changes the job that protects
 * a stream's history, and {@link io.biplane.recovery.producer.ProducerJob} ends it.
 *
 * <p>Left out: compression. The job moves no data, and a subscription belongs to the node that
 * serves it.
 *
 * <p>Invariants: a producer job's protection exists until the job ends, and never moves back. A
 * subscription reports a span as resolved only after all its versions up to that time. It buffers a
 * bounded amount, and ends when its standby stops pulling.
 *
 * <p>Thread and time: the service's actor, or the job's.
 */
@NullMarked
package io.biplane.recovery.producer;

import org.jspecify.annotations.NullMarked;
