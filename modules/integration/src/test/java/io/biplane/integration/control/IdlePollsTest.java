package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Span;
import io.biplane.integration.fixture.TestCluster;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

/** An idle cluster polls its system rows less often, which must not delay what users change. */
class IdlePollsTest {
    /** Each round meets the five-second poll at another phase. */
    @Test
    void a_zone_reaches_the_nodes_within_two_seconds_after_an_idle_minute() {
        try (TestCluster test =
                TestCluster.withoutWireCheck(TestCluster.standard(TestCluster.V25_4))) {
            Span table = test.cluster.tableSpan("main", 0);
            for (int ttl = 601; ttl <= 603; ttl++) {
                test.runFor(ttl - 535);
                test.rows(
                        "main", "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = " + ttl);
                test.runFor(2.1);
                assertThat(test.cluster.spanConfigs().gcTtlNanos(table))
                        .isEqualTo(TimeUnit.SECONDS.toNanos(ttl));
            }
        }
    }
}
