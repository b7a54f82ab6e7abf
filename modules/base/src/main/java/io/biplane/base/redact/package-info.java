/**
 * Removes secrets from text before it is shown or stored.
 *
 * <p>Entry type: {@link io.biplane.base.redact.UriCredentials}.
 *
 * <p>Invariant: redacting twice gives the same text as redacting once.
 *
 * <p>Left out: SQL statements. {@code Secrets} in the module {@code sql} redacts them, and uses
 * this package for their URIs.
 *
 * <p>Thread and time: pure functions.
 *
 * <p>Source: CockroachDB {@code cloud.SanitizeExternalStorageURI}.
 */
@NullMarked
package io.biplane.base.redact;

import org.jspecify.annotations.NullMarked;
