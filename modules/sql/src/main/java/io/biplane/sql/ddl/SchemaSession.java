package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.admin.DroppedData;
import io.biplane.sql.admin.RegionPort;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.style.TextSettings;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a schema change needs from the session that runs it.
 *
 * @param settings by which constants in DEFAULT expressions and index predicates are parsed
 * @param evaluate computes an expression without columns as the session's statement would
 * @param user who owns what it creates
 * @param path resolves its names
 * @param isSafeUpdates the value of {@code sql_safe_updates}
 * @param isAlone whether the change is a transaction of its own
 * @param leaseWait completes when no SQL server can use a descriptor that was dropped before the
 *     call
 * @param endLeases completes when every SQL server reads the descriptors of these tables at each
 *     commit that depends on them
 * @param dropped clears the rows of dropped tables later
 * @param copied present for CREATE TABLE AS
 */
@NullMarked
public record SchemaSession(
        TextSettings settings,
        IntegerTypes integers,
        Function<Scalar, Object> evaluate,
        String user,
        SearchPath path,
        boolean isSafeUpdates,
        boolean isAlone,
        SchemaLocks locks,
        Supplier<Promise<?>> leaseWait,
        Function<List<QualifiedName>, Promise<Unit>> endLeases,
        DroppedData dropped,
        RegionPort regions,
        Optional<CopiedRows> copied) {
    /** The name of the current database, which may not exist. */
    public String database() {
        return path.database();
    }
}
