package io.biplane.sqlserver.tenant;

import io.biplane.kv.api.BatchReply;
import io.biplane.sql.exec.Promise;
import io.biplane.sqlserver.control.UserDirectory;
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
        Promise<?> done = probe.request().isPresent()
                ? kv.send(List.of(probe.request().get())).map(ProbeHandler::checked)
                : UserDirectory.refresh(state, kv);
        done.onComplete(outcome -> probe.failure()
                .accept(
                        outcome instanceof Promise.Failure<?> failure
                                ? Optional.of(failure.error().message())
                                : Optional.empty()));
    }

    private static BatchReply checked(BatchReply reply) {
        if (!(reply instanceof BatchReply.Ok)) {
            throw KvPort.errorOf(reply).toException();
        }
        return reply;
    }
}
