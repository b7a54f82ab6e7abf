/**
 * Application threads: real threads that run one at a time, in a random order from the seed.
 *
 * <p>Entry type: {@link io.biplane.jdbc.thread.Turns}. A thread keeps its turn until it waits. Each
 * wait is a condition without side effects and a deadline in virtual time. The thread that gives up
 * its turn evaluates the conditions and, if none is true, runs the simulation itself. A statement
 * therefore costs at most one switch between threads.
 */
@NullMarked
package io.biplane.jdbc.thread;

import org.jspecify.annotations.NullMarked;
