/**
 * What the coordinator of a swarm and its workers tell each other, and how it is written: records
 * as JSON, never Java's own serialization.
 */
package io.biplane.clustered.message;
