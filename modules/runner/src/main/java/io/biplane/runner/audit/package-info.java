/**
 * The final audit: what every run has to show before it passes, whatever its file asks for.
 *
 * <p>Entry type: {@link io.biplane.runner.audit.Audit}. Its findings are ordinary checks of the
 * run's result, so runs, sweeps, swarms and JUnit tests reach the same verdict from them. A run has
 * such a check only if it fails or is undecided.
 *
 * <p>The audit reads disks and the testbed's watches from outside. It sends no message and adds no
 * event, so it does not change a run's digest. Everything runs on the simulation's thread.
 */
@NullMarked
package io.biplane.runner.audit;

import org.jspecify.annotations.NullMarked;
