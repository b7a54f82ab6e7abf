/**
 * Bugs planted on purpose, and whether anything notices: {@code biplane mutants}.
 *
 * <p>Entry type: {@code MutantsCommand}. {@code planted-bugs.txt} says what is changed in which
 * class; each change is compiled apart from the product and put before it on the class path of a
 * process of its own, {@code Seeds}, so no switch for wrong behaviour is shipped. A class is found
 * by its name, so that the list does not mind where its package stands.
 *
 * <p>Invariants: a bug is found only by a seed in which its mark ({@code Planted}) was reached, and
 * which holds without it, as does the file that its run is shrunk to. What was found stays when the
 * command is ended.
 *
 * <p>The module's tests use the same machinery for one bug a delivered scenario
 * (docs/validation.md).
 *
 * <p>Thread and time: a thread a bug; budgets are processor time of its process.
 */
package io.biplane.bench.mutants;
