/**
 * An operator's procedures on nodes, {@link io.biplane.runner.admin.NodeAdmin}. They use nothing
 * but SQL, so {@code biplane node} runs them over a real connection and a demo's prompt within the
 * simulation.
 */
@NullMarked
package io.biplane.runner.admin;

import org.jspecify.annotations.NullMarked;
