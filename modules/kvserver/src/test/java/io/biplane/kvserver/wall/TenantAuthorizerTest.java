package io.biplane.kvserver.wall;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.AdminOperation;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.Capability;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kv.server.ServiceMode;
import io.biplane.kv.server.TenantAccess;
import io.biplane.kv.server.TenantDirectory;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

class TenantAuthorizerTest {
    private static final TenantId THREE = new TenantId(3);
    private static final TenantDirectory SERVED =
            TenantDirectory.EMPTY.with(THREE, TenantAccess.of(ServiceMode.SHARED));

    private static BatchRequest batch(TenantId tenant, KvRequest... requests) {
        return new BatchRequest(
                tenant, new TxnId(1, 1, 1), Timestamp.ZERO, Timestamp.ZERO, List.of(requests));
    }

    private static List<KvRequest> requestsAt(Key key) {
        byte[] value = {1};
        Span span = Span.of(key);
        return List.of(
                new KvRequest.Get(key),
                new KvRequest.Scan(span, 1, false),
                new KvRequest.RangeStats(key),
                new KvRequest.Put(key, value),
                new KvRequest.Delete(key),
                new KvRequest.PutIfAbsent(key, value),
                new KvRequest.ConditionalPut(key, value, value),
                new KvRequest.Refresh(span, Timestamp.ZERO));
    }

    /**
     * Every kind of request, on keys of every part of the keyspace, alone and hidden behind a
     * permitted one.
     */
    @Test
    void a_batch_with_any_key_outside_of_the_tenant_is_refused_whatever_the_request() {
        Key inside = TenantKeys.table(THREE, 104);
        List<Key> outside = List.of(
                Key.MIN,
                MetaKeys.record(TenantKeys.prefix(THREE)), // the range before the tenant's first
                Keyspace.LIVENESS_PREFIX,
                TenantKeys.table(TenantId.SYSTEM, 104),
                Keyspace.TENANTS_START,
                TenantKeys.table(new TenantId(2), 104),
                TenantKeys.span(THREE).end(),
                TenantKeys.table(new TenantId(300), 104));
        List<String> kinds = new ArrayList<>();
        for (Key key : outside) {
            for (KvRequest request : requestsAt(key)) {
                assertThat(TenantAuthorizer.refusal(batch(THREE, request), SERVED))
                        .isPresent();
                if (!request.isAboutRange()) {
                    BatchRequest mixed = batch(THREE, new KvRequest.Get(inside), request);
                    assertThat(TenantAuthorizer.refusal(mixed, SERVED)).isPresent();
                }
                assertThat(TenantAuthorizer.refusal(batch(TenantId.SYSTEM, request), SERVED))
                        .isEmpty();
                kinds.add(request.getClass().getSimpleName());
            }
        }
        // A new kind of request must be added to this test.
        assertThat(recordsOf(KvRequest.class)
                        .filter(kind -> Stream.of(
                                        KvRequest.Admin.class,
                                        KvRequest.Paged.class,
                                        KvRequest.OfTxn.class,
                                        KvRequest.OfLocks.class)
                                .noneMatch(group -> group.isAssignableFrom(kind)))
                        .map(Class::getSimpleName))
                .isSubsetOf(kinds);
        for (KvRequest request : requestsAt(inside)) {
            assertThat(TenantAuthorizer.refusal(batch(THREE, request), SERVED)).isEmpty();
        }
    }

    private static List<KvRequest> pagedRequestsOn(Key first, Key last) {
        Span span = new Span(first, last.next());
        return List.of(
                new KvRequest.Export(span, Timestamp.ZERO, true, 1),
                new KvRequest.Feed(span, Timestamp.ZERO, Optional.empty()),
                new KvRequest.QueryLocks(span),
                new KvRequest.Ingest(List.of(deleted(first), deleted(last)), false),
                new KvRequest.Clear(span, Timestamp.ZERO, false));
    }

    private static KeyVersion deleted(Key key) {
        return new KeyVersion(key, Timestamp.of(1), Optional.empty());
    }

    @Test
    void a_paged_request_must_lie_in_the_tenant_and_leave_its_past_alone() {
        Key inside = TenantKeys.table(THREE, 104);
        List<KvRequest> permitted = pagedRequestsOn(inside, inside.next());
        List<KvRequest> systemOnly = List.of(
                new KvRequest.Revert(Span.of(inside), Timestamp.of(1), Timestamp.ZERO),
                new KvRequest.Fence(Span.of(inside), 1));
        assertThat(permitted)
                .allMatch(request ->
                        TenantAuthorizer.refusal(batch(THREE, request), SERVED).isEmpty());
        assertThat(systemOnly)
                .allMatch(request ->
                        TenantAuthorizer.refusal(batch(THREE, request), SERVED).isPresent());
        assertThat(Stream.concat(permitted.stream(), systemOnly.stream()))
                .<Class<?>>map(KvRequest::getClass)
                .containsExactlyInAnyOrderElementsOf(
                        recordsOf(KvRequest.Paged.class).toList());
        for (KvRequest request : pagedRequestsOn(inside, TenantKeys.span(THREE).end())) {
            assertThat(TenantAuthorizer.refusal(batch(THREE, request), SERVED).orElseThrow())
                    .contains("not fully contained");
        }
        KvRequest past = new KvRequest.Ingest(List.of(deleted(inside)), true);
        assertThat(TenantAuthorizer.refusal(batch(THREE, past), SERVED)).isPresent();
        assertThat(TenantAuthorizer.refusal(batch(TenantId.SYSTEM, past), SERVED))
                .isEmpty();
    }

    private static TxnMeta anchoredAt(Key key) {
        return new TxnMeta(new TxnId(1, 1, 1), key, TxnMeta.NORMAL, Timestamp.of(1));
    }

    private static List<KvRequest> txnRequestsAt(Key key) {
        TxnMeta txn = anchoredAt(key);
        return List.of(
                new KvRequest.Heartbeat(txn),
                new KvRequest.Stage(txn, List.of(key)),
                new KvRequest.End(txn, Timestamp.ZERO),
                new KvRequest.Push(txn, true),
                new KvRequest.Recover(txn, Timestamp.of(1), false),
                new KvRequest.Forget(txn),
                new KvRequest.QueryIntent(key, txn.id(), Timestamp.of(1)),
                new KvRequest.Resolve(Span.of(key), txn.id(), Timestamp.ZERO));
    }

    @Test
    void a_transaction_can_name_only_keys_of_its_tenant() {
        Key inside = TenantKeys.table(THREE, 104);
        Key outside = TenantKeys.table(new TenantId(4), 104);
        assertThat(txnRequestsAt(inside))
                .allMatch(request ->
                        TenantAuthorizer.refusal(batch(THREE, request), SERVED).isEmpty())
                .<Class<?>>map(KvRequest::getClass)
                .containsExactlyInAnyOrderElementsOf(
                        recordsOf(KvRequest.OfTxn.class).toList());
        List<BatchRequest> refused = new ArrayList<>();
        txnRequestsAt(outside).forEach(request -> refused.add(batch(THREE, request)));
        refused.add(
                batch(THREE, new KvRequest.Stage(anchoredAt(inside), List.of(inside, outside))));
        refused.add(batch(THREE, new KvRequest.Delete(inside)).withMeta(anchoredAt(outside)));
        for (BatchRequest batch : refused) {
            assertThat(TenantAuthorizer.refusal(batch, SERVED).orElseThrow())
                    .contains("not fully contained");
        }
    }

    @Test
    void a_tenant_can_take_list_and_probe_only_its_own_locks() {
        Key inside = TenantKeys.table(THREE, 104);
        Key outside = TenantKeys.table(new TenantId(4), 104);
        Function<KvRequest, BatchRequest> locking = read -> batch(THREE, read)
                .withMeta(anchoredAt(inside))
                .withLocking(new Locking(Locking.Strength.EXCLUSIVE, Locking.Wait.BLOCK, 0));
        Function<Key, List<BatchRequest>> at = key -> List.of(
                locking.apply(new KvRequest.Get(key)),
                batch(THREE, new KvRequest.Probe(anchoredAt(key), List.of())),
                batch(THREE, new KvRequest.QueryLocks(Span.of(key))));
        assertThat(at.apply(inside))
                .allMatch(batch -> TenantAuthorizer.refusal(batch, SERVED).isEmpty());
        List<BatchRequest> refused = new ArrayList<>(at.apply(outside));
        // It may read these, but a lock would stop the system cluster from writing them.
        for (Span records :
                List.of(MetaKeys.records(THREE), SpanConfigKeys.records(TenantKeys.span(THREE)))) {
            KvRequest scan = new KvRequest.Scan(records, 1, false);
            assertThat(TenantAuthorizer.refusal(batch(THREE, scan), SERVED)).isEmpty();
            refused.add(locking.apply(scan));
        }
        assertThat(refused)
                .allMatch(batch -> TenantAuthorizer.refusal(batch, SERVED).isPresent());
    }

    private static List<KvRequest> adminRequestsAt(Key key) {
        return List.of(
                new KvRequest.Split(key, Timestamp.MAX),
                new KvRequest.Unsplit(key),
                new KvRequest.RelocateReplica(key, new NodeId(1), new NodeId(2)),
                new KvRequest.RelocateLease(key, new NodeId(2)),
                new KvRequest.Scatter(key));
    }

    @Test
    void an_admin_request_needs_a_key_of_the_tenant_and_its_capability() {
        Key inside = TenantKeys.table(THREE, 104);
        assertThat(adminRequestsAt(inside))
                .<Class<?>>map(KvRequest::getClass)
                .containsExactlyInAnyOrderElementsOf(
                        recordsOf(KvRequest.Admin.class).toList());
        for (KvRequest request : adminRequestsAt(TenantKeys.table(new TenantId(4), 104))) {
            assertThat(TenantAuthorizer.refusal(batch(THREE, request), SERVED).orElseThrow())
                    .contains("not fully contained");
        }
        assertThat(TenantAuthorizer.refusal(
                        batch(THREE, new KvRequest.Split(inside, Timestamp.MAX)), SERVED))
                .isEmpty();
        TenantDirectory external = SERVED.with(THREE, TenantAccess.of(ServiceMode.EXTERNAL));
        assertThat(TenantAuthorizer.refusal(batch(THREE, new KvRequest.Unsplit(inside)), external)
                        .orElseThrow())
                .contains("can_admin_unsplit");
        assertThat(TenantAuthorizer.refusal(
                                batch(THREE, new KvRequest.RelocateLease(inside, new NodeId(2))),
                                external)
                        .orElseThrow())
                .contains("can_admin_relocate_range");
    }

    @Test
    void a_reader_may_only_read_and_only_its_standby() {
        TenantId standby = new TenantId(5);
        TenantId reader = new TenantId(7);
        TenantAccess shared = TenantAccess.unrestricted(ServiceMode.SHARED);
        TenantDirectory directory = new TenantDirectory(
                        SERVED.tenants(), new TreeMap<>(Map.of(reader, standby)))
                .with(reader, shared);
        Key key = TenantKeys.table(standby, 104);

        assertThat(answered(reader, key, directory))
                .containsExactly("Get", "Scan", "RangeStats", "Export");
        assertThat(answered(reader, MetaKeys.record(key), directory))
                .containsExactly("Get", "Scan");
        assertThat(answered(THREE, key, directory)).isEmpty();
        assertThat(answered(reader, key, directory.with(reader, shared.withMode(ServiceMode.NONE))))
                .isEmpty();
        for (TenantId other : List.of(TenantId.SYSTEM, THREE, new TenantId(6))) {
            Key foreign = TenantKeys.table(other, 104);
            assertThat(answered(reader, foreign, directory)).isEmpty();
            assertThat(answered(reader, MetaKeys.record(foreign), directory)).isEmpty();
        }
        KvRequest beyond =
                new KvRequest.Scan(new Span(key, TenantKeys.table(reader, 104)), 1, false);
        assertThat(TenantAuthorizer.refusal(batch(reader, beyond), directory)).isPresent();
    }

    /** The kinds of request that are authorized on a key. */
    private static List<String> answered(TenantId tenant, Key key, TenantDirectory directory) {
        return Stream.of(requestsAt(key), pagedRequestsOn(key, key.next()), adminRequestsAt(key))
                .flatMap(List::stream)
                .filter(request -> TenantAuthorizer.refusal(batch(tenant, request), directory)
                        .isEmpty())
                .map(request -> request.getClass().getSimpleName())
                .toList();
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(TenantAuthorizerTest::recordsOf)
                : Stream.of(type);
    }

    @Test
    void a_span_that_begins_inside_and_ends_outside_is_refused_in_the_modelled_systems_words() {
        Span span = new Span(TenantKeys.table(THREE, 104), TenantKeys.table(new TenantId(4), 104));
        assertThat(TenantAuthorizer.refusal(
                        batch(THREE, new KvRequest.Scan(span, 10, false)), SERVED))
                .contains("requested key span {/Tenant/3/Table/104-/Tenant/4/Table/104} not fully"
                        + " contained in tenant keyspace /Tenant/{3-4}");
    }

    @Test
    void a_tenant_may_read_but_not_write_the_addressing_of_its_own_ranges() {
        Span lookup = MetaKeys.lookup(THREE, TenantKeys.table(THREE, 104));
        assertThat(TenantAuthorizer.refusal(
                        batch(THREE, new KvRequest.Scan(lookup, 8, false)), SERVED))
                .isEmpty();
        assertThat(TenantAuthorizer.refusal(
                        batch(THREE, new KvRequest.Put(lookup.start(), new byte[0])), SERVED))
                .isPresent();
        Span others = MetaKeys.lookup(new TenantId(4), TenantKeys.table(new TenantId(4), 104));
        assertThat(TenantAuthorizer.refusal(
                        batch(THREE, new KvRequest.Scan(others, 8, false)), SERVED))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({"NONE, none", "STOPPING, stopping"})
    void when_the_service_does_not_run_then_nothing_passes(ServiceMode mode, String shown) {
        TenantDirectory directory = SERVED.with(THREE, TenantAccess.of(mode));
        KvRequest get = new KvRequest.Get(TenantKeys.table(THREE, 104));
        assertThat(TenantAuthorizer.refusal(batch(THREE, get), directory))
                .contains("operation not allowed when in service mode \"" + shown + "\"");
    }

    @Test
    void an_unknown_tenant_is_not_served() {
        KvRequest get = new KvRequest.Get(TenantKeys.table(THREE, 104));
        assertThat(TenantAuthorizer.refusal(batch(THREE, get), TenantDirectory.EMPTY))
                .contains("operation not allowed when in service mode \"none\"");
    }

    @ParameterizedTest
    @EnumSource(AdminOperation.class)
    void admin_requests_need_their_capability_and_some_are_never_allowed(AdminOperation operation) {
        Optional<String> byDefault = TenantAuthorizer.refusal(THREE, operation, SERVED);
        assertThat(TenantAuthorizer.refusal(TenantId.SYSTEM, operation, SERVED)).isEmpty();
        if (operation.needed().isEmpty()) {
            assertThat(byDefault).isPresent();
            TenantAccess all = TenantAccess.of(ServiceMode.SHARED);
            for (Capability capability : Capability.values()) {
                all = all.with(capability, true);
            }
            assertThat(TenantAuthorizer.refusal(THREE, operation, SERVED.with(THREE, all)))
                    .isPresent();
            return;
        }
        Capability needed = operation.needed().get();
        assertThat(byDefault.isEmpty()).isEqualTo(needed.isGrantedByDefault());
        for (boolean grant : new boolean[] {true, false}) {
            TenantAccess access = TenantAccess.of(ServiceMode.SHARED).with(needed, grant);
            assertThat(TenantAuthorizer.refusal(THREE, operation, SERVED.with(THREE, access))
                            .isEmpty())
                    .isEqualTo(grant);
        }
    }

    @Test
    void a_denial_names_capability_and_request() {
        assertThat(TenantAuthorizer.refusal(THREE, AdminOperation.ADMIN_UNSPLIT, SERVED))
                .contains("client tenant does not have capability \"can_admin_unsplit\""
                        + " (*kvpb.AdminUnsplitRequest)");
    }

    @Test
    void a_tenant_writes_only_valid_span_configs_and_only_for_its_own_keys() {
        byte[] valid = ZoneConfig.EMPTY.with(ZoneField.NUM_REPLICAS, "5").bytes();
        Span own = TenantKeys.span(THREE);
        Key first = SpanConfigKeys.record(own.start());
        assertThat(List.of(
                        new KvRequest.Put(first, valid),
                        new KvRequest.Delete(first),
                        new KvRequest.Scan(SpanConfigKeys.records(own), 10, false),
                        new KvRequest.Scan(MetaKeys.SPAN_CONFIG_LOOKUP, 1, false)))
                .allMatch(request ->
                        TenantAuthorizer.refusal(batch(THREE, request), SERVED).isEmpty());
        assertThat(List.of(
                        new KvRequest.Put(SpanConfigKeys.record(own.end()), valid),
                        new KvRequest.Delete(SpanConfigKeys.record(Key.MIN)),
                        new KvRequest.Put(first, new byte[] {1, 9}),
                        new KvRequest.Put(
                                first,
                                ZoneConfig.EMPTY
                                        .with(ZoneField.NUM_REPLICAS, "0")
                                        .bytes()),
                        new KvRequest.Scatter(first),
                        new KvRequest.Scan(SpanConfigKeys.ALL, 10, false),
                        new KvRequest.Scan(MetaKeys.SPAN_CONFIG_LOOKUP, 2, false),
                        new KvRequest.Scan(MetaKeys.SPAN_CONFIG_LOOKUP, 1, true)))
                .allMatch(request ->
                        TenantAuthorizer.refusal(batch(THREE, request), SERVED).isPresent());
    }
}
