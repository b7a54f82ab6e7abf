package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KvRequest;
import io.biplane.sqlserver.system.UserDirectory;
import io.biplane.sqlserver.transaction.KvPort;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Carries out a {@link TenantServerProtocol.Probe} with the server's own KV client. */
@NullMarked
final class ProbeHandler {
    private ProbeHandler() {}

    static void run(
            TenantServerProtocol.Probe probe, ServerState state, KvPort kv, boolean isDraining) {
        if (isDraining) {
            probe.failure().accept(Optional.of("the SQL server is draining"));
            return;
        }
        // A reader sees the keys of its standby, at a replicated time.
        Optional<TenantId> standby = state.record().replication().readerOf();
        Optional<KvRequest> request = probe.request().apply(standby.orElse(state.tenant()));
        if (standby.isPresent()
                && request.filter(one -> !(one instanceof KvRequest.Get)).isPresent()) {
            probe.failure().accept(Optional.of("it is a read-only virtual cluster"));
            return;
        }
        Timestamp at = state.readerTime().orElse(Timestamp.ZERO);
        Promise<?> done = request.isPresent()
                ? kv.send(List.of(request.get()), at, at).map(KvPort::responses)
                : UserDirectory.refresh(state, kv);
        done.onComplete(outcome -> probe.failure()
                .accept(
                        outcome instanceof Promise.Failure<?> failure
                                ? Optional.of(failure.error().message())
                                : Optional.empty()));
    }
}
