/**
 * A session for a browser and for monitoring: pages, JSON, metrics and health over HTTP.
 *
 * <p>Entry type: {@link io.biplane.gateway.http.WebConsole}. The console has a port that belongs to
 * no node. Each node has one too, which answers while its process runs.
 *
 * <p>Who may see what follows from the users of each virtual cluster. A PostgreSQL client is sent
 * to the right port.
 *
 * <p>Invariant: looking on changes nothing. What pages show is read from the trace and the stores,
 * on the simulation's thread and between its steps; what is typed in a page goes the way of the
 * prompt and is recorded. So a session has the same digest with and without an open page.
 *
 * <p>Left out: TLS; metrics that no mechanism of the simulation stands behind.
 *
 * <p>Thread and time: threads of its own for requests, real time.
 *
 * <p>Sources: docs/reference/cockroachdb-virtual-clusters.md §8.
 */
package io.biplane.gateway.http;
