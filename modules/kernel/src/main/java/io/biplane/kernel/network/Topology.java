package io.biplane.kernel.network;

import io.biplane.base.random.Latency;

import java.util.Collection;
import java.util.EnumMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Which link lies between two machines: by host pair, else by whether they are of different sites,
 * else region pair, else by whether they share zone or region.
 *
 * <p>Defaults (our choice, after the figures cloud providers publish): 0.5 ms ± 0.1 ms within a
 * zone, 1 ms ± 0.2 ms between zones of a region, 30 ms ± 3 ms between regions; nothing is lost,
 * bandwidth is unlimited.
 */
public final class Topology {
    /** What two machines lie in together, the nearest first. */
    enum Distance {
        ZONE,
        REGION,
        REGIONS,
        SITES
    }

    private static final long MICROS = 1_000;

    private final TreeMap<String, LinkSpec> byHosts = new TreeMap<>();
    private final TreeMap<String, LinkSpec> byRegions = new TreeMap<>();
    private final EnumMap<Distance, LinkSpec> byDistance = new EnumMap<>(Distance.class);

    /** Machines of different sites; nobody is until somebody says so. */
    private BiPredicate<String, String> areApart = (from, to) -> false;
    /** Share of packets lost on links that {@link #byHosts} does not name. */
    private double loss;

    Topology() {
        among(Distance.ZONE, LinkSpec.of(Latency.normal(500 * MICROS, 100 * MICROS)));
        among(Distance.REGION, LinkSpec.of(Latency.normal(1_000 * MICROS, 200 * MICROS)));
        among(Distance.REGIONS, LinkSpec.of(Latency.normal(30_000 * MICROS, 3_000 * MICROS)));
    }

    void betweenSites(BiPredicate<String, String> apart, LinkSpec spec) {
        areApart = apart;
        among(Distance.SITES, spec);
    }

    /** Machines that share no more than that. */
    void among(Distance distance, LinkSpec spec) {
        byDistance.put(distance, spec);
    }

    /** All machines of one site, wherever they stand. */
    void withinSites(LinkSpec spec) {
        among(Distance.ZONE, spec);
        among(Distance.REGION, spec);
        among(Distance.REGIONS, spec);
    }

    void regions(String one, String other, LinkSpec spec) {
        byRegions.put(key(one, other), spec);
        byRegions.put(key(other, one), spec);
    }

    void link(String from, String to, Optional<LinkSpec> spec) {
        if (spec.isPresent()) {
            byHosts.put(key(from, to), spec.get());
        } else {
            byHosts.remove(key(from, to));
        }
    }

    void loss(double share) {
        loss = LinkSpec.share(share);
    }

    /** Whether any link loses packets. */
    boolean mayLose() {
        return loss > 0
                || Stream.of(byHosts.values(), byRegions.values(), byDistance.values())
                        .flatMap(Collection::stream)
                        .anyMatch(spec -> spec.lossProbability() > 0);
    }

    LinkSpec between(Endpoint from, Endpoint to) {
        LinkSpec direct = byHosts.get(key(from.name(), to.name()));
        if (direct != null) {
            return direct;
        }
        LinkSpec byPlace = byPlace(from, to);
        return loss == 0 ? byPlace : byPlace.withLoss(loss);
    }

    private LinkSpec byPlace(Endpoint from, Endpoint to) {
        if (areApart.test(from.name(), to.name())) {
            return byDistance.get(Distance.SITES);
        }
        LinkSpec regional = byRegions.get(key(from.region(), to.region()));
        if (regional != null) {
            return regional;
        }
        if (!from.region().equals(to.region())) {
            return byDistance.get(Distance.REGIONS);
        }
        return byDistance.get(from.zone().equals(to.zone()) ? Distance.ZONE : Distance.REGION);
    }

    private static String key(String from, String to) {
        return from + '\n' + to;
    }
}
