/**
 * Keeps secrets unpredictable and passwords out of recordings.
 *
 * <p>Entry types: {@link io.biplane.gateway.secret.Entropy} draws cancel secrets, nonces and salts.
 * {@link io.biplane.gateway.secret.PasswordFilter} and {@link io.biplane.gateway.secret.Passwords}
 * replace passwords by their verifiers, and {@link io.biplane.gateway.secret.StandIns} holds those
 * of replication URIs.
 *
 * <p>All of it happens before an input enters the simulation. The trace hashes the input, so a
 * replay needs exactly the bytes that entered.
 *
 * <p>Left out: the text of a lesson, which is shown to its students as written.
 *
 * <p>Thread and time: the threads of sockets and prompts; never the simulation's.
 */
@NullMarked
package io.biplane.gateway.secret;

import org.jspecify.annotations.NullMarked;
