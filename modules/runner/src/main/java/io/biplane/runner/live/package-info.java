/**
 * What the command line asks of whoever serves simulated clusters to real clients.
 *
 * <p>Entry type: {@link io.biplane.runner.live.LiveEngine}. The module {@code gateway} is the
 * engine; who does not serve needs none of it on the class path.
 *
 * <p>Thread and time: real ones.
 */
package io.biplane.runner.live;
