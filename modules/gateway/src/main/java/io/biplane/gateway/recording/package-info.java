/**
 * A live session as a file: what it began with, what came in and where, and marks a replay is held
 * to.
 *
 * <p>Entry types: {@link io.biplane.gateway.recording.Recorder} writes,
 * {@link io.biplane.gateway.recording.RecordedSession} reads.
 *
 * <p>Invariants: the file is its owner's alone; it can be read after a death at any instant, up to
 * the last mark that was durable; what a client sent is in it as it entered the simulation, with
 * verifiers in place of passwords ({@code gateway.secret}).
 *
 * <p>Thread and time: the recorder has a thread of its own and real time.
 */
package io.biplane.gateway.recording;
