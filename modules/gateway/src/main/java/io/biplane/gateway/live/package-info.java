/**
 * Sessions: a simulated cluster that real clients talk to, and the same session once more from its
 * recording.
 *
 * <p>Entry types: {@link io.biplane.gateway.live.LiveSession} and
 * {@link io.biplane.gateway.live.Replay}.
 *
 * <p>Invariant: both drive the same simulated half. What comes in from real threads goes through
 * the inbox and the recorder, what goes out through the egress; nothing else crosses. A replay is
 * held to the session's digest about once for each second it lasted, and at its end.
 *
 * <p>A rewind replays the recording into a second world beside the running one. The session adopts
 * that world only after the recording has been replaced, so a rewind that fails changes nothing.
 *
 * <p>Thread and time: a live session has a thread for virtual time, in step with the clock, one for
 * sockets and one for its recording. A replay runs on its caller's thread.
 */
package io.biplane.gateway.live;
