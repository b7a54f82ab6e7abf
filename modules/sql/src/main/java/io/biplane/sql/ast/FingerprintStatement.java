package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** {@code SHOW EXPERIMENTAL_FINGERPRINTS FROM …}. */
@NullMarked
public sealed interface FingerprintStatement extends RangeStatement {
    @Override
    default String tag() {
        return "SHOW EXPERIMENTAL_FINGERPRINTS";
    }

    @Override
    default boolean isChange() {
        return false;
    }

    /** One fingerprint for each index of a table. */
    record FromTable(OfTable table) implements FingerprintStatement {}

    /**
     * One fingerprint of all keys of a virtual cluster.
     *
     * @param start if present, it covers every version after this time instead of the live rows
     */
    record FromVirtualCluster(TenantSpec target, Optional<Expr> start)
            implements FingerprintStatement {
        /** The target as it is written. */
        public String text(ControlStatement.Quoting quoting) {
            return ControlChecks.text(target, quoting);
        }

        /** Fails for ALL. The system's is allowed, since it can be the source of a stream. */
        public void check() {
            if (!target.isSystem()) {
                ControlChecks.checkSingle(target, "fingerprint");
            }
        }
    }
}
