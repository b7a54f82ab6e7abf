package io.biplane.testbed.strike;

import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.SequenceState;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.StoredTables;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Advances the sequences of the second reference. An ORM sends generated ids as parameters, so only
 * a run with other values shows which columns hold them.
 */
public final class Sequences {
    /** Our choice: beyond the ids of most fixtures, and not at the round ones that they prefer. */
    private static final long STEPS = 211;

    private Sequences() {}

    /** A statement for a virtual cluster. */
    public record Advance(String virtualCluster, String sql) {}

    /** One for each sequence that is not near its end. */
    public static List<Advance> advances(SimClusters clusters) {
        List<Advance> advances = new ArrayList<>();
        for (SimCluster cluster : clusters.all()) {
            StoredTables stores = cluster.storedTables();
            stores.tenants().forEach(tenant -> {
                CatalogSnapshot catalog = stores.catalogOf(tenant.id());
                for (TableDescriptor table : catalog.tables()) {
                    StoredTable stored = new StoredTable(TenantKeys.prefix(tenant.id()), table);
                    table.info().sequence().stream()
                            .flatMapToLong(sequence -> later(sequence, stored, stores).stream())
                            .forEach(value -> advances.add(new Advance(
                                    cluster.fullName(tenant.name()),
                                    setval(catalog.qualifiedName(table), value))));
                }
            });
        }
        return advances;
    }

    private static OptionalLong later(
            SequenceDefinition sequence, StoredTable stored, StoredTables stores) {
        byte[] row = stores.values(stored.primary().span()).get(SequenceState.key(stored));
        BigInteger value = BigInteger.valueOf(sequence.increment())
                .multiply(BigInteger.valueOf(STEPS))
                .add(BigInteger.valueOf(
                        row == null
                                ? sequence.start()
                                : SequenceState.of(stored, row).last()));
        return value.compareTo(BigInteger.valueOf(sequence.min())) > 0
                        && value.compareTo(BigInteger.valueOf(sequence.max())) < 0
                ? OptionalLong.of(value.longValue())
                : OptionalLong.empty();
    }

    private static String setval(QualifiedName name, long value) {
        String quoted = Stream.of(name.database(), name.schema(), name.table())
                .map(Unparser::name)
                .collect(Collectors.joining("."));
        return "SELECT setval('" + quoted.replace("'", "''") + "', " + value + ")";
    }
}
