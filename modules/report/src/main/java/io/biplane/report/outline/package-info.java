/**
 * The result of a run in a few words and figures, shared by the console, the report page and
 * {@code explain}, so that all state the same.
 *
 * <p>Entry types: {@link io.biplane.report.outline.Account} (the sentences about one variant),
 * {@link io.biplane.report.outline.Headline} (the opening sentence),
 * {@link io.biplane.report.outline.ClientFigures} (counts and latencies) and
 * {@link io.biplane.report.outline.Unmet} (expectations that did not pass).
 *
 * <p>Everything here is a pure function of a run's result and returns plain text. Escaping and
 * layout are left to the caller.
 */
@NullMarked
package io.biplane.report.outline;

import org.jspecify.annotations.NullMarked;
