package io.biplane.testbed.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KvRequest;
import io.biplane.testbed.invariant.TenantSpans;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.Stream;

/** What a hostile client tries is what it must not get, in every form there is. */
class IntrusionTest {
    private static final TenantId TENANT = new TenantId(3);

    /** A new kind of request has to be tried, too. */
    @Test
    void when_aKindOfRequestExists_then_itIsTried() {
        List<Class<?>> tried = Intrusion.everyKind(Key.MIN.next()).stream()
                .<Class<?>>map(KvRequest::getClass)
                .toList();
        assertThat(tried)
                .containsExactlyInAnyOrderElementsOf(kinds(KvRequest.class).toList());
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses())
                        .flatMap(IntrusionTest::kinds)
                        .distinct()
                : Stream.of(type);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 4, 17})
    void when_somethingIsCalledForeign_then_itIsNotTheTenants(long victim) {
        List<Intrusion> all = Intrusion.of(TENANT, new TenantId(victim));
        assertThat(all).filteredOn(tried -> !tried.isForeign()).hasSize(2);
        for (Intrusion tried : all) {
            boolean isOwn = tried.requests().stream().allMatch(IntrusionTest::isAllowed);
            assertThat(isOwn).as(tried.what()).isEqualTo(!tried.isForeign());
        }
    }

    /** A wall may have a hole for one kind of request at one kind of place. */
    @ParameterizedTest
    @ValueSource(longs = {1, 4, 17})
    void when_aPlaceIsTried_then_itIsWithEveryKindThatIsNotAllowedThere(long victim) {
        List<KvRequest> tried = Intrusion.of(TENANT, new TenantId(victim)).stream()
                .filter(Intrusion::isForeign)
                .flatMap(intrusion -> intrusion.requests().stream())
                .filter(request -> !isAllowed(request))
                .toList();
        for (KvRequest one : tried) {
            Span span = one.span();
            assertThat(tried)
                    .filteredOn(other -> other.span().equals(span))
                    .<Class<?>>extracting(KvRequest::getClass)
                    .as("%s", span)
                    .containsAll(forbiddenOn(span));
        }
        assertThat(tried).anyMatch(one -> TenantSpans.addressing(TENANT).contains(one.span()));
    }

    private static List<Class<?>> forbiddenOn(Span span) {
        boolean isOneKey = span.equals(Span.of(span.start()));
        List<KvRequest> all = isOneKey
                ? Intrusion.everyKind(span.start())
                : List.of(
                        new KvRequest.Scan(span, 1, false),
                        new KvRequest.Refresh(span, Timestamp.ZERO));
        return all.stream()
                .filter(request -> !isAllowed(request))
                .<Class<?>>map(KvRequest::getClass)
                .toList();
    }

    private static boolean isAllowed(KvRequest request) {
        if (request instanceof KvRequest.Stage stage
                && !stage.writes().stream().allMatch(TenantSpans.keyspace(TENANT)::contains)) {
            return false;
        }
        boolean isLookUp = request instanceof KvRequest.Get || request instanceof KvRequest.Scan;
        return TenantSpans.keyspace(TENANT).contains(request.span())
                || isLookUp && TenantSpans.addressing(TENANT).contains(request.span());
    }
}
