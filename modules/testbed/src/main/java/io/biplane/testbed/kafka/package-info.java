/**
 * The machine behind {@code kafka://}: one broker, with topics that outlive its process.
 *
 * <p>Entry type: {@link io.biplane.testbed.kafka.Kafka}.
 *
 * <p>It has no replication, retention or consumer groups, and does not speak Kafka's protocol.
 *
 * <p>Thread and time: the simulation's.
 */
@NullMarked
package io.biplane.testbed.kafka;

import org.jspecify.annotations.NullMarked;
