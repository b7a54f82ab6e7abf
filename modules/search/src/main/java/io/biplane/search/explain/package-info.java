/**
 * Formats the explanations of a run as text.
 *
 * <p>Entry type: {@link io.biplane.search.explain.Narrator}.
 */
package io.biplane.search.explain;
