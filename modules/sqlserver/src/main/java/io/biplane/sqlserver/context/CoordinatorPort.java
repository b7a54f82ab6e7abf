package io.biplane.sqlserver.context;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a control-plane statement asks of the node it runs on, beyond its own transaction.
 * Implemented by the session's actor, which passes the question on and completes the promise when
 * the answer comes.
 */
public interface CoordinatorPort {
    /** A question. */
    sealed interface Request {}

    /**
     * The system's rows changed: read them anew here, and let the other nodes know. Answered when
     * read.
     */
    enum RefreshSystem implements Request {
        INSTANCE
    }

    /** The virtual cluster's own rows changed: likewise. */
    enum RefreshOwn implements Request {
        INSTANCE
    }

    /**
     * Reads the settings that count for the asker's own server anew, the operator's overrides too.
     * Refused if a read takes more than ten seconds.
     */
    enum ReadSettings implements Request {
        INSTANCE
    }

    /**
     * One of its settings changed: as {@link RefreshOwn}, and refused if the asker's own server has
     * not read it within ten seconds. Source: CockroachDB {@code waitForSettingUpdate}.
     */
    enum WaitForSetting implements Request {
        INSTANCE;

        /** The refusal. */
        public static final String TIMED_OUT =
                "setting updated but timed out waiting to read new value";
    }

    /**
     * A descriptor has been replaced, or a user dropped: as {@link RefreshOwn}, and answered when
     * each of these servers has read it and its sessions have released {@code tables}. The answer
     * is a refusal if a lease has expired instead. Source: CockroachDB
     * {@code lease.Manager.WaitForOneVersion}.
     *
     * @param virtualCluster its name, for the trace
     * @param leases time of the hybrid clock in nanoseconds at which each node's lease expires
     */
    record WaitForOneVersion(
            String virtualCluster, SortedMap<NodeId, Long> leases, TableRelease tables)
            implements Request {}

    /**
     * Make every node work by a version that has been validated. Answered when all do, or with a
     * refusal.
     */
    record RaiseStorageVersion(ClusterVersion to) implements Request {}

    /** Asks whether every node knows the version, and changes nothing. */
    record ValidateStorageVersion(ClusterVersion to) implements Request {}

    /**
     * Asks whether the nodes of a virtual cluster's SQL servers answer, and changes nothing.
     * Source: CockroachDB {@code TenantCluster.ForEveryNodeOrServer}.
     */
    record ReachServers(List<NodeId> nodes) implements Request {}

    /**
     * Wait until no live node has a SQL server of the virtual cluster. One that is not live is
     * passed over if it does not answer while the asker reaches the system's rows.
     */
    record AwaitStopped(TenantId tenant) implements Request {}

    /**
     * A request for a file; sent with {@link #file}.
     *
     * @param node whose external I/O folder holds the file; empty for the object store
     */
    record AccessFile(Optional<NodeId> node, FileRequest request) implements Request {}

    /**
     * A call of a service on any host; sent with {@link #call}.
     *
     * @param host a node of this cluster, or one that {@link RemoteAccess} has named
     */
    record Call(String host, String service, Bytes request, Duration timeout) implements Request {
        /** The request may hold a password. */
        @Override
        public String toString() {
            return "Call[" + service + " at " + host + "]";
        }
    }

    /** The service's reply. Fails with its error, or with 08006 if none arrives in time. */
    Promise<Bytes> call(Call call);

    /** A request to the node's status service; sent with {@link #status}. */
    record AskStatus(StatusRequest request) implements Request {}

    /** The reply; fails with the error of a {@link StatusReply.Failed}. */
    Promise<StatusReply> status(StatusRequest request);

    /** Always answered; a failure is a {@link FileReply.Failed}. */
    Promise<FileReply> file(AccessFile access);

    /** Asks; the answer is a refusal's text, or empty. */
    Promise<Optional<String>> ask(Request request);
}
