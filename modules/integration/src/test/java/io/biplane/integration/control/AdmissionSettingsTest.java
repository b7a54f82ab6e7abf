package io.biplane.integration.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestCluster;
import io.biplane.kvserver.change.AdmissionMeasurement;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.context.TenantPolicy;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** The settings of admission control and the tenant rate limiter, through SQL. */
class AdmissionSettingsTest {
    private static final String LIMITER = "SET CLUSTER SETTING kv.tenant_rate_limiter.";
    private static final String READ = "SELECT v FROM t WHERE k = 1";
    private static final String WRITE = "UPSERT INTO t VALUES (1, repeat('x', 10486))";

    private TestCluster test;

    private void up(TenantPolicy policy) {
        test = TestCluster.up(ClusterConfig.of(1, TestCluster.V25_4)
                .with(VirtualClusterConfig.of("main", 1))
                .with(policy));
        test.rows("main", "CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
        test.rows("main", WRITE);
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void set(String... assignments) {
        for (String assignment : assignments) {
            test.rows("system", LIMITER + assignment);
        }
    }

    /** The virtual seconds that 20 statements take after a rest. */
    private double secondsOf(String statement) {
        test.runFor(3);
        long from = test.sim.nowNanos();
        for (int i = 0; i < 20; i++) {
            test.rows("main", statement);
        }
        return (test.sim.nowNanos() - from) / 1e9;
    }

    @Test
    void each_setting_of_the_limiter_changes_how_long_statements_take() {
        up(new TenantPolicy(true, false));
        set("write_cost_per_megabyte = 0", "read_cost_per_megabyte = 0", "read_request_cost = 0");
        set("rate_limit = 20");
        assertThat(secondsOf(WRITE)).isLessThan(0.3);
        set("burst_limit_seconds = 0.1");
        assertThat(secondsOf(WRITE)).isBetween(0.8, 1.3);
        set("write_request_cost = 2");
        assertThat(secondsOf(WRITE)).isBetween(1.8, 2.5);
        set("write_request_cost = 0", "write_cost_per_megabyte = 100");
        assertThat(secondsOf(WRITE)).isBetween(0.8, 1.3);
        assertThat(secondsOf(READ)).isLessThan(0.3);
        set("read_cost_per_megabyte = 100");
        assertThat(secondsOf(READ)).isBetween(0.7, 1.3);
        set("read_request_cost = 1");
        assertThat(secondsOf(READ)).isGreaterThan(1.7);
        test.rows(
                "system", "ALTER VIRTUAL CLUSTER main GRANT CAPABILITY exempt_from_rate_limiting");
        assertThat(secondsOf(READ)).isLessThan(0.3);
    }

    @Test
    void a_shared_service_is_exempt_and_invalid_limits_are_refused() {
        up(TenantPolicy.DEFAULT);
        set("rate_limit = 0.5");
        assertThat(secondsOf(WRITE)).isLessThan(0.3);
        assertThat(test.error("system", LIMITER + "rate_limit = -5"))
                .contains("must be from 0.001 to 1000000000, or the default -200");
        assertThat(test.error("system", LIMITER + "read_request_cost = -1"))
                .contains("must be from 0 to");
        assertThat(test.error("system", LIMITER + "burst_limit_seconds = 1"))
                .contains("below one request", "burst_limit_seconds must be at least 2");
    }

    @Test
    void batches_wait_for_admission_only_while_it_is_enabled() {
        up(TenantPolicy.DEFAULT);
        List<AdmissionMeasurement.Queues> seen = new ArrayList<>();
        test.sim.trace().onMeasurement((host, measurement) -> {
            if (measurement instanceof AdmissionMeasurement.Queues queues) {
                seen.add(queues);
            }
        });
        burst();
        assertThat(seen).anyMatch(queues -> queues.batches() > 0);
        assertThat(seen).allMatch(queues -> queues.usedSlots() <= queues.totalSlots());
        assertThat(seen.get(seen.size() - 1))
                .isEqualTo(new AdmissionMeasurement.Queues(0, 0, 0, 16));
        test.rows("system", "SET CLUSTER SETTING admission.kv.enabled = false");
        seen.clear();
        burst();
        assertThat(seen).isNotEmpty().allMatch(queues -> queues.batches() + queues.tasks() == 0);
    }

    private void burst() {
        List<StatementResult> results = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            test.cluster.runSql("main", READ, results::add);
        }
        test.runUntil(() -> results.size() == 100, 10);
        assertThat(results).allMatch(StatementResult::isSuccess);
    }
}
