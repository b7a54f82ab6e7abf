package io.biplane.kvserver.liveness;

import io.biplane.kernel.trace.Measurement;
import io.biplane.settings.registry.LiveSettings;

/**
 * A node has learnt a liveness record that is newer than the one it knew. Told whether or not
 * somebody measures.
 *
 * @param settings by which that node judges records
 */
public record LivenessLearnt(LivenessRecord record, LiveSettings settings) implements Measurement {}
