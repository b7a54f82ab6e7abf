/**
 * Sockets into the simulated network, for pgjdbc.
 *
 * <p>Entry types: {@link io.biplane.jdbc.socket.JdbcAddress} makes URLs and data sources, and
 * {@link io.biplane.jdbc.socket.Sockets} holds the connections of a run.
 */
@NullMarked
package io.biplane.jdbc.socket;

import org.jspecify.annotations.NullMarked;
