/**
 * Calls of a service on another host, with one request and one reply.
 *
 * <p>Entry types: {@link io.biplane.sqlserver.rpc.RpcService} is implemented by a service of the
 * system cluster. {@link io.biplane.sqlserver.rpc.RpcCaller} carries out a node's calls, which any
 * actor makes through its {@link io.biplane.sqlserver.context.CoordinatorPort}.
 *
 * <p>Left out: the meaning of requests and replies, which are bytes here, and retries.
 *
 * <p>Invariant: each call ends exactly once, at the latest when its timeout is over. A call that
 * failed with 08006 may have been carried out.
 *
 * <p>Thread and time: each service has an actor, and so have a node's calls. Both are started by
 * their first message.
 */
@NullMarked
package io.biplane.sqlserver.rpc;

import org.jspecify.annotations.NullMarked;
