package io.biplane.recovery.producer;

import io.biplane.base.async.Promise;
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
            return switch (request) {
                case SourceRequest.Pull pull ->
                    subscriptions.pull(pull).map(reply -> SourceCodec.bytes(reply::write));
                case SourceRequest.Unsubscribe(long subscription) -> {
                    subscriptions.close(subscription);
                    yield Promise.ready(NOTHING);
                }
                case SourceRequest.Login(
                        String name,
                        String password,
                        SourceRequest.OfUser inner) ->
                    logins.logIn(name, password)
                            .flatMap(user ->
                                    authorize(user, inner).andThen(() -> handle(user, inner)));
            };
        }

        private static Promise<?> authorize(ControlContext user, SourceRequest.OfUser request) {
            return request instanceof SourceRequest.Ping
                    ? Promise.done()
                    : SystemPrivileges.require(user, SystemPrivilege.REPLICATIONSOURCE);
        }

        private Promise<Bytes> handle(ControlContext user, SourceRequest.OfUser request) {
            StreamPlanner planner = new StreamPlanner(user);
            ProducerJobs jobs = new ProducerJobs(user);
            return switch (request) {
                case SourceRequest.Ping _ -> Promise.ready(NOTHING);
                case SourceRequest.Describe(String name) ->
                    planner.describe(name).map(tenant -> SourceCodec.bytes(tenant::write));
                case SourceRequest.Create create ->
                    planner.create(create).map(stream -> SourceCodec.bytes(stream::write));
                case SourceRequest.Plan(long stream) ->
                    jobs.tenantOf(stream)
                            .flatMap(planner::plan)
                            .map(planned -> SourceCodec.bytes(planned::write));
                case SourceRequest.Heartbeat(long stream, var retained) ->
                    jobs.heartbeat(stream, retained)
                            .map(status -> SourceCodec.bytes(status::write));
                case SourceRequest.Complete(long stream, boolean isSuccessful) ->
                    jobs.complete(stream, isSuccessful).map(_ -> NOTHING);
                case SourceRequest.Subscribe subscribe ->
                    jobs.tenantOf(subscribe.stream())
                            .map(tenant -> subscriptions.open(tenant, subscribe))
                            .map(id -> SourceCodec.bytes(out -> out.varint(id)));
            };
        }
    }
}
