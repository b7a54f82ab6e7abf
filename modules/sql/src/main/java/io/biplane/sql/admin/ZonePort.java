package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Query;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** A session's access to the replication zones of its virtual cluster. */
@NullMarked
public interface ZonePort {
    /**
     * What a zone belongs to.
     *
     * @param object the id of a database or table; 0 for the default zone
     * @param index the id of an index of that table, else 0
     */
    record ZoneId(long object, long index) implements Comparable<ZoneId> {
        public static final ZoneId DEFAULT = of(0);

        /** The zone of the system tables. */
        public static final ZoneId SYSTEM_DATABASE = of(DatabaseDescriptor.SYSTEM.id());

        // No descriptor has these ids.
        public static final ZoneId META = of(16);
        public static final ZoneId SYSTEM_RANGE = of(17);
        public static final ZoneId LIVENESS = of(22);

        /** The zone of {@code RANGE name}, other than the default one. */
        public static Optional<ZoneId> ofNamedRange(String name) {
            return switch (name) {
                case "meta" -> Optional.of(META);
                case "system" -> Optional.of(SYSTEM_RANGE);
                case "liveness" -> Optional.of(LIVENESS);
                default -> Optional.empty();
            };
        }

        public static ZoneId of(long object) {
            return new ZoneId(object, 0);
        }

        @Override
        public int compareTo(ZoneId other) {
            return object != other.object
                    ? Long.compare(object, other.object)
                    : Long.compare(index, other.index);
        }
    }

    /** @param value as text; absent to copy the parent's */
    record Assignment(Query.Name field, Optional<String> value) {}

    /**
     * A zone as it is shown.
     *
     * @param target such as {@code TABLE shop.public.orders}
     * @param sql a statement that sets it
     */
    record Zone(String target, String sql) {}

    /** The type of a field's values; throws 22023 or 0A000 if it cannot be set. */
    SqlType fieldType(Query.Name field);

    /**
     * Sets fields of a zone. Without assignments, the zone inherits all of them.
     *
     * @param isOverriding whether fields that regions generate may be set
     */
    Promise<?> configure(ZoneId zone, List<Assignment> assignments, boolean isOverriding);

    /** Removes what was set by hand in a zone. */
    Promise<?> discard(ZoneId zone);

    /** The nearest zone that applies to an object of {@code catalog}, with all its fields. */
    Promise<Zone> effective(ZoneId zone, CatalogSnapshot catalog);

    /** The default zone with all its fields, then the others with those that they set. */
    Promise<List<Zone>> all(CatalogSnapshot catalog);
}
