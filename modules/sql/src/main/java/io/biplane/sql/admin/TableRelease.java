package io.biplane.sql.admin;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.List;

/**
 * The tables whose outdated versions a schema change needs every session to give up.
 *
 * @param isForced whether open transactions lose their leases instead of being waited for
 */
@NullMarked
public record TableRelease(List<Long> ids, boolean isForced) {
    /** Waits for no session. */
    public static final TableRelease NONE = of(List.of());

    public static TableRelease of(Collection<Long> ids) {
        return new TableRelease(List.copyOf(ids), false);
    }
}
