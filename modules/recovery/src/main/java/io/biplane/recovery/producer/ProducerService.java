package io.biplane.recovery.producer;

import io.biplane.base.async.Promise;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kv.address.AddressBook;
import io.biplane.recovery.source.SourceCodec;
import io.biplane.recovery.source.SourceRequest;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.SystemPrivileges;
import io.biplane.sqlserver.cost.LoginCosts;
import io.biplane.sqlserver.rpc.RpcService;

/** The service through which standbys, of this or another cluster, read a virtual cluster. */
public final class ProducerService implements RpcService {
    private static final Bytes NOTHING = Bytes.wrap(new byte[0]);

    @Override
    public String name() {
        return AddressBook.REPLICATION_SERVICE;
    }

    @Override
    public Handler open(ControlContext context) {
        Requests requests = new Requests(
                new StreamLogins(context, LoginCosts.defaults()), new Subscriptions(context));
        return request -> requests.handle(SourceCodec.decode(request));
    }

    private record Requests(StreamLogins logins, Subscriptions subscriptions) {
        Promise<Bytes> handle(SourceRequest request) {
            if (request instanceof SourceRequest.Pull pull) {
                return subscriptions.pull(pull).map(reply -> SourceCodec.bytes(reply::write));
            }
            if (request instanceof SourceRequest.Unsubscribe unsubscribe) {
                subscriptions.close(unsubscribe.subscription());
                return Promise.ready(NOTHING);
            }
            if (request instanceof SourceRequest.Login login) {
                return logins.logIn(login.user(), login.password())
                        .flatMap(user -> login.request() instanceof SourceRequest.Ping
                                ? Promise.ready(NOTHING)
                                : SystemPrivileges.require(user, SystemPrivilege.REPLICATIONSOURCE)
                                        .flatMap(allowed -> handle(user, login.request())));
            }
            throw new InvariantViolation("a request without a login: " + request);
        }

        private Promise<Bytes> handle(ControlContext user, SourceRequest request) {
            StreamPlanner planner = new StreamPlanner(user);
            ProducerJobs jobs = new ProducerJobs(user);
            if (request instanceof SourceRequest.Describe describe) {
                return planner.describe(describe.tenant())
                        .map(tenant -> SourceCodec.bytes(tenant::write));
            }
            if (request instanceof SourceRequest.Create create) {
                return planner.create(create).map(stream -> SourceCodec.bytes(stream::write));
            }
            if (request instanceof SourceRequest.Plan plan) {
                return jobs.tenantOf(plan.stream())
                        .flatMap(planner::plan)
                        .map(planned -> SourceCodec.bytes(planned::write));
            }
            if (request instanceof SourceRequest.Heartbeat heartbeat) {
                return jobs.heartbeat(heartbeat.stream(), heartbeat.retained())
                        .map(status -> SourceCodec.bytes(status::write));
            }
            if (request instanceof SourceRequest.Complete complete) {
                return jobs.complete(complete.stream(), complete.isSuccessful())
                        .map(done -> NOTHING);
            }
            if (request instanceof SourceRequest.Subscribe subscribe) {
                return jobs.tenantOf(subscribe.stream())
                        .map(tenant -> subscriptions.open(tenant, subscribe))
                        .map(id -> SourceCodec.bytes(out -> out.varint(id)));
            }
            throw InvariantViolation.noCase(request);
        }
    }
}
