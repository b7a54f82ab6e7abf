/**
 * Removes secrets from text before it is shown or stored.
 *
 * <p>Entry type: {@link io.biplane.base.redact.UriCredentials}.
 *
 * <p>Invariant: redacting twice gives the same text as redacting once.
 *
 * <p>Left out: passwords of SQL users, which the gateway replaces by verifiers.
 *
 * <p>Thread and time: pure functions.
 *
 * <p>Source: CockroachDB {@code cloud.SanitizeExternalStorageURI}.
 */
@NullMarked
package io.biplane.base.redact;

import org.jspecify.annotations.NullMarked;
