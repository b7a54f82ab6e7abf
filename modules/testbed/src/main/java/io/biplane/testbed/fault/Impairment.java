package io.biplane.testbed.fault;

import io.biplane.base.random.Latency;

/**
 * What is wrong with a link that still passes something.
 *
 * @param extra added to the latency, drawn for each message
 * @param lossFraction share of packets that is lost, 0 … 1
 * @param burstNanos mean length of the times in which all are lost, so that the share comes out; 0
 *     when each is lost for itself
 * @param bytesPerSecond what passes in each direction, for all pairs of machines together; 0 for as
 *     much as before
 * @param noise what TCP makes up for
 */
public record Impairment(
        Latency extra, double lossFraction, long burstNanos, long bytesPerSecond, Noise noise) {}
