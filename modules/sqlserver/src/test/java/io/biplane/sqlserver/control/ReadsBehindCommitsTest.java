package io.biplane.sqlserver.control;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.Capability;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.CommitResult;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.context.Ranges;
import io.biplane.sqlserver.context.RemoteAccess;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.context.TenantPolicy;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;
import io.biplane.sqlserver.timer.Timers;
import io.biplane.sqlserver.zone.ZoneDefaults;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A read behind a commit fails. Its own error would tell the client that nothing was done, so the
 * answer is 40003.
 */
class ReadsBehindCommitsTest {
    private final Simulation sim = Simulation.builder().seed(1).build();
    private final ControlPlane controlPlane = new NodeControlPlane(
            new ControlContext(
                    UserRecord.ROOT,
                    options -> new LastTransaction(),
                    new Ranges(TenantId.SYSTEM, batch -> Promise.pending(), null),
                    new BulkKv(null),
                    new Coordinator(),
                    new Server(HostServices.of(sim.addHost("n1", HostSpec.defaults())
                            .boot(services -> Behaviors.empty()))),
                    new Timers((id, delay) -> {})),
            () -> Promise.ready(0L),
            null,
            () -> {});

    private final List<Key> stored = new ArrayList<>();
    private boolean isReadable = true;

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void when_usersCannotBeReadBehindTheirChange_then_itsOutcomeIsUnknown() {
        assertThat(code(createUser())).isEqualTo("40003");
        assertThat(stored).hasSize(1);
    }

    @Test
    void when_usersCannotBeReadBeforeTheirChange_then_itFailsAsTheReadDoes() {
        isReadable = false;
        assertThat(code(createUser())).isEqualTo("08000");
        assertThat(stored).isEmpty();
    }

    @Test
    void when_leasesCannotBeReadBehindAChangeOfATable_then_itsOutcomeIsUnknown() {
        isReadable = false;
        assertThat(code(controlPlane.tellOfTables(true, TableRelease.NONE))).isEqualTo("40003");
    }

    private Promise<?> createUser() {
        return controlPlane.submit(
                (ControlStatement) SqlParser.parse("CREATE USER ada").statement());
    }

    private static String code(Promise<?> answer) {
        return answer.outcome() instanceof Promise.Failure<?> failure
                ? SqlError.from(failure.error()).code()
                : "none";
    }

    /** Finds no rows; behind its commit nothing can be read. */
    private final class LastTransaction implements KvTransaction {
        private final List<Key> writes = new ArrayList<>();

        private <T> Promise<T> read(T value) {
            return isReadable
                    ? Promise.ready(value)
                    : Promise.failed(
                            SqlError.of(SqlState.CONNECTION_EXCEPTION, "no replica answers"));
        }

        @Override
        public Promise<List<Optional<byte[]>>> get(List<Key> keys) {
            return read(keys.stream().map(key -> Optional.<byte[]>empty()).toList());
        }

        @Override
        public Promise<ScanPage> scan(Span span, int maxRows, boolean reverse) {
            return read(new ScanPage(List.of(), Optional.empty()));
        }

        @Override
        public boolean buffersValueIn(Span span) {
            return writes.stream().anyMatch(span::contains);
        }

        @Override
        public void put(Key key, byte[] value) {
            writes.add(key);
        }

        @Override
        public void insert(Key key, byte[] value) {
            writes.add(key);
        }

        @Override
        public void delete(Key key) {
            writes.add(key);
        }

        @Override
        public void guard(Key key, long version) {}

        @Override
        public Promise<CommitResult> commit() {
            stored.addAll(writes);
            isReadable = false;
            return Promise.ready(new CommitResult.Committed(Timestamp.ZERO));
        }

        @Override
        public void rollback() {}
    }

    private record Server(HostServices services) implements ServerView {
        @Override
        public CatalogStore catalogStore() {
            return new CatalogStore(TenantKeys.prefix(tenant()));
        }

        @Override
        public TenantPolicy policy() {
            return TenantPolicy.DEFAULT;
        }

        @Override
        public Optional<String> refusal(Capability capability) {
            return Optional.empty();
        }

        @Override
        public TenantId tenant() {
            return TenantId.SYSTEM;
        }

        @Override
        public TenantRecord record() {
            return TenantRecord.SYSTEM;
        }

        @Override
        public String name() {
            return "system";
        }

        @Override
        public ClusterVersion binary() {
            return ClusterVersion.parse("25.4");
        }

        @Override
        public ClusterVersion storageVersion() {
            return binary();
        }

        @Override
        public SettingsSnapshot settings() {
            return SettingsSnapshot.EMPTY;
        }

        @Override
        public long uniqueId() {
            return 1;
        }

        @Override
        public HybridClock clock() {
            return new HybridClock(services::wallNanos, 0);
        }

        @Override
        public void users(SortedMap<String, UserRecord> users) {}

        @Override
        public ZoneDefaults zoneDefaults() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterId clusterId() {
            throw new UnsupportedOperationException();
        }

        @Override
        public RemoteAccess remoteAccess() {
            throw new UnsupportedOperationException();
        }

        @Override
        public AddressBook nodes() {
            throw new UnsupportedOperationException();
        }
    }

    private static final class Coordinator implements CoordinatorPort {
        @Override
        public Promise<StatusReply> status(StatusRequest request) {
            throw new AssertionError(request);
        }

        @Override
        public Promise<Optional<String>> ask(Request request) {
            return Promise.ready(Optional.empty());
        }

        @Override
        public Promise<Bytes> call(Call call) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Promise<FileReply> file(AccessFile access) {
            throw new UnsupportedOperationException();
        }
    }
}
