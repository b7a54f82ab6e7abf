package io.biplane.sql.ast;

import io.biplane.sql.ast.Query.Name;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** A statement that shows or changes replication zones. */
@NullMarked
public sealed interface ZoneStatement extends RangeStatement {
    /** An absent target is {@code RANGE default}. */
    sealed interface Change extends ZoneStatement {
        Optional<Target> target();

        @Override
        default String tag() {
            return "CONFIGURE ZONE";
        }
    }

    /** A statement that only reads. */
    sealed interface Listing extends ZoneStatement {
        @Override
        default String tag() {
            return "SHOW ZONE CONFIGURATION";
        }

        @Override
        default boolean isChange() {
            return false;
        }
    }

    /** @param value absent for {@code COPY FROM PARENT} */
    record Assignment(Name field, Optional<Expr> value) {}

    /** {@code ALTER … CONFIGURE ZONE USING assignments}; none for {@code USING DEFAULT}. */
    record Configure(Optional<Target> target, List<Assignment> assignments) implements Change {
        public Configure {
            assignments = List.copyOf(assignments);
        }
    }

    /** {@code ALTER … CONFIGURE ZONE DISCARD}. */
    record Discard(Optional<Target> target) implements Change {}

    /** {@code SHOW ZONE CONFIGURATION FROM target}; an absent target is {@code RANGE default}. */
    record ShowOne(Optional<Target> target) implements Listing {}

    /** {@code SHOW ALL ZONE CONFIGURATIONS}. */
    enum ShowAll implements Listing {
        INSTANCE
    }
}
