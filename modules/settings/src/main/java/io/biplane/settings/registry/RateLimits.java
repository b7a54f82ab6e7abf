package io.biplane.settings.registry;

import io.biplane.base.id.ClusterVersion;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * The {@code kv.tenant_rate_limiter.*} settings. Rates and costs are in KV compute units. Source:
 * docs/reference/cockroachdb-virtual-clusters.md §11.
 *
 * @param rate units per second and node; the default, which is negative, counts per vCPU
 * @param burstSeconds the size of a bucket, in seconds of the rate
 */
@NullMarked
public record RateLimits(
        double rate,
        double burstSeconds,
        double readRequest,
        double readMebibyte,
        double writeRequest,
        double writeMebibyte) {
    public static final String PREFIX = "kv.tenant_rate_limiter.";

    /** From here on a shared service has every capability. Source: cockroachdb/cockroach#119211. */
    public static final ClusterVersion SHARED_EXEMPT_SINCE = new ClusterVersion(24, 1);

    /** Why a limit does not apply in a cluster that does not enforce capabilities. */
    public static final String SHARED_IS_EXEMPT =
            "from version 24.1 a shared service is exempt from rate limiting";

    private static final Setting<Double> RATE =
            Setting.fraction("kv.tenant_rate_limiter.rate_limit", SettingScope.SYSTEM_ONLY);
    private static final Setting<Double> BURST_SECONDS = Setting.fraction(
            "kv.tenant_rate_limiter.burst_limit_seconds", SettingScope.SYSTEM_ONLY);
    private static final Setting<Double> READ_REQUEST =
            Setting.fraction("kv.tenant_rate_limiter.read_request_cost", SettingScope.SYSTEM_ONLY);
    private static final Setting<Double> READ_MEBIBYTE = Setting.fraction(
            "kv.tenant_rate_limiter.read_cost_per_megabyte", SettingScope.SYSTEM_ONLY);
    private static final Setting<Double> WRITE_REQUEST =
            Setting.fraction("kv.tenant_rate_limiter.write_request_cost", SettingScope.SYSTEM_ONLY);
    private static final Setting<Double> WRITE_MEBIBYTE = Setting.fraction(
            "kv.tenant_rate_limiter.write_cost_per_megabyte", SettingScope.SYSTEM_ONLY);

    /** A simulated core is what clouds sell as two vCPUs. */
    private static final int VCPUS_PER_CORE = 2;

    public static RateLimits of(ToDoubleFunction<Setting<Double>> values) {
        return new RateLimits(
                values.applyAsDouble(RATE),
                values.applyAsDouble(BURST_SECONDS),
                values.applyAsDouble(READ_REQUEST),
                values.applyAsDouble(READ_MEBIBYTE),
                values.applyAsDouble(WRITE_REQUEST),
                values.applyAsDouble(WRITE_MEBIBYTE));
    }

    /** Units per second on a node with so many cores. */
    public double rateOn(int cores) {
        return rate < 0 ? -rate * VCPUS_PER_CORE * cores : rate;
    }

    /** The size of a bucket on a node with so many cores. */
    public double burstOn(int cores) {
        return rateOn(cores) * burstSeconds;
    }

    /** Why these values cannot be used together; empty if they can. */
    public Optional<String> problem() {
        double request = Math.max(readRequest, writeRequest);
        return burstOn(1) >= request
                ? Optional.empty()
                : Optional.of(
                        "a burst of %s units is below one request: with a rate of %s, %s must be at least %s"
                                .formatted(
                                        shown(burstOn(1)),
                                        shown(rateOn(1)),
                                        BURST_SECONDS,
                                        shown(request / rateOn(1))));
    }

    private static String shown(double number) {
        return BigDecimal.valueOf(number)
                .round(new MathContext(6, RoundingMode.CEILING))
                .stripTrailingZeros()
                .toPlainString();
    }
}
