package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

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

    /** One fingerprint of all keys of a virtual cluster. */
    record FromVirtualCluster(TenantSpec target) implements FingerprintStatement {
        /** The target as it is written. */
        public String text(ControlStatement.Quoting quoting) {
            return ControlChecks.text(target, quoting);
        }

        /** Fails unless the target is one virtual cluster other than the system's. */
        public void check() {
            ControlChecks.checkSingle(target, "fingerprint");
        }
    }
}
