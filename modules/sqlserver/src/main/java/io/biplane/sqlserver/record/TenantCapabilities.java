package io.biplane.sqlserver.record;

import io.biplane.kv.api.Capability;
import io.biplane.kv.server.ServiceMode;
import io.biplane.kv.server.TenantAccess;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The capabilities stored for a virtual cluster. Source:
 * docs/reference/cockroachdb-virtual-clusters.md §7.
 *
 * @param spanConfigBounds the value of {@code span_config_bounds}, as JSON; nothing acts on it
 */
@NullMarked
public record TenantCapabilities(Set<Capability> granted, String spanConfigBounds) {
    public static final String SPAN_CONFIG_BOUNDS = "span_config_bounds";

    /** Those of a new virtual cluster. */
    public static final TenantCapabilities DEFAULT =
            new TenantCapabilities(TenantAccess.of(ServiceMode.NONE).granted(), "{}");

    public static final TenantCapabilities ALL = DEFAULT.withAll(true);

    private static final String GRANTED = "capabilities";

    /** Stored for all of them, which keeps the row that every node polls short. */
    private static final String EVERY = "all";

    public TenantCapabilities {
        granted = Collections.unmodifiableSet(new TreeSet<>(granted));
    }

    public TenantCapabilities withAll(boolean isGranted) {
        return new TenantCapabilities(
                isGranted ? EnumSet.allOf(Capability.class) : EnumSet.noneOf(Capability.class),
                spanConfigBounds);
    }

    public TenantCapabilities with(Capability capability, boolean isGranted) {
        return new TenantCapabilities(
                access(ServiceMode.NONE).with(capability, isGranted).granted(), spanConfigBounds);
    }

    public TenantCapabilities withBounds(String json) {
        return new TenantCapabilities(granted, json);
    }

    public TenantAccess access(ServiceMode mode) {
        return new TenantAccess(mode, granted);
    }

    /** Adds the optional cells of the row; none for the defaults. */
    void write(Map<String, String> cells) {
        if (!granted.equals(DEFAULT.granted)) {
            cells.put(
                    GRANTED,
                    granted.equals(ALL.granted)
                            ? EVERY
                            : String.join(
                                    ",",
                                    granted.stream().map(Capability::toString).toList()));
        }
        if (!spanConfigBounds.equals(DEFAULT.spanConfigBounds)) {
            cells.put(SPAN_CONFIG_BOUNDS, spanConfigBounds);
        }
    }

    static TenantCapabilities read(Map<String, String> cells) {
        String names = cells.get(GRANTED);
        Set<Capability> granted = new TreeSet<>(DEFAULT.granted);
        if (names != null) {
            List<String> listed = List.of(names.split(",", -1));
            granted.addAll(ALL.granted);
            granted.removeIf(
                    capability -> !names.equals(EVERY) && !listed.contains(capability.toString()));
        }
        return new TenantCapabilities(
                granted, cells.getOrDefault(SPAN_CONFIG_BOUNDS, DEFAULT.spanConfigBounds));
    }
}
