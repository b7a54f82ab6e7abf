package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.LoadKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.model.LoadSpec;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Binds {@code region} and {@code regions} of a load. */
@NullMarked
final class ClientRegions {
    /** Shares may be off by this, so that three times 33% is accepted. */
    private static final double TOLERANCE = 0.0101;

    private ClientRegions() {}

    /** The regions that the load's clients take in turn. */
    static List<String> of(Fields load, Known known) {
        load.optional(LoadKeys.REGION)
                .ifPresent(name -> known.checkRegion(name, load.position(LoadKeys.REGION)));
        List<MapShape.Named<String, Double>> shares =
                load.optional(LoadKeys.REGIONS).orElse(List.of());
        shares.forEach(share -> known.checkRegion(share.key(), share.position()));
        if (shares.isEmpty() || load.isBroken()) {
            return load.optional(LoadKeys.REGION).stream().toList();
        }
        double sum = shares.stream().mapToDouble(MapShape.Named::value).sum();
        if (load.has(LoadKeys.REGION)) {
            return refuse(load, known, "a load has 'region' or 'regions', not both", "remove one");
        }
        if (Math.abs(sum - 1) > TOLERANCE) {
            return refuse(
                    load,
                    known,
                    "the shares add up to " + percent(sum),
                    "make them add up to 100%");
        }
        return dealt(shares, load, known);
    }

    /** Each client goes to the region that is furthest below its share. */
    private static List<String> dealt(
            List<MapShape.Named<String, Double>> shares, Fields load, Known known) {
        int clients = load.value(LoadKeys.CLIENTS);
        List<String> regions = new ArrayList<>();
        int[] counts = new int[shares.size()];
        for (int dealt = 1; dealt <= clients; dealt++) {
            int next = 0;
            for (int i = 1; i < counts.length; i++) {
                if (shares.get(i).value() * dealt - counts[i]
                        > shares.get(next).value() * dealt - counts[next]) {
                    next = i;
                }
            }
            counts[next]++;
            regions.add(shares.get(next).key());
        }
        for (int i = 0; i < counts.length; i++) {
            double actual = (double) counts[i] / clients;
            if (Math.abs(actual - shares.get(i).value()) > TOLERANCE
                    || (counts[i] == 0 && shares.get(i).value() > 0)) {
                known.context()
                        .note(
                                shares.get(i).position(),
                                shares.get(i).key() + " gets " + counts[i] + " of " + clients
                                        + " clients, and so " + percent(actual)
                                        + " of the load; more clients come closer to its share");
            }
        }
        return regions;
    }

    /** What a load's metrics can be about: its operations, its regions, and each pair of them. */
    static List<String> withRegions(LoadSpec load, List<String> operations) {
        List<String> all = new ArrayList<>(operations);
        for (String region : load.distinctRegions()) {
            all.add(region);
            operations.forEach(operation -> all.add(region + "." + operation));
        }
        return all;
    }

    private static String percent(double fraction) {
        return String.format(Locale.ROOT, "%.0f%%", 100 * fraction);
    }

    private static List<String> refuse(Fields load, Known known, String message, String remedy) {
        known.context().mistake(load.position(LoadKeys.REGIONS), message, remedy);
        return List.of();
    }
}
