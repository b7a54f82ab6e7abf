package io.biplane.sql.exec;

import org.jspecify.annotations.NullMarked;

/** How a read locks the rows that it returns. */
@NullMarked
public record RowLock(Strength strength, Wait policy) {
    /** What {@code UPDATE} and {@code DELETE} take. */
    public static final RowLock FOR_UPDATE = new RowLock(Strength.EXCLUSIVE, Wait.BLOCK);

    /** How a new row's key or unique value is looked for. */
    public static final RowLock FOR_INSERT = new RowLock(Strength.CONFLICTING, Wait.BLOCK);

    /** Only shared locks are compatible with each other. */
    public enum Strength {
        SHARED,
        EXCLUSIVE,
        /** Shared, for the check of a foreign key. */
        REFERENCED,
        /** No lock, but at any isolation level the read waits for the deletion of its row. */
        CONFLICTING
    }

    /** What happens at a row that another transaction has locked. */
    public enum Wait {
        BLOCK,
        NOWAIT,
        SKIP_LOCKED
    }

    /** The words that ask for its strength. */
    public String clause() {
        return strength == Strength.EXCLUSIVE ? "FOR UPDATE" : "FOR SHARE";
    }

    /** The words that ask for its policy, with a space before them. */
    public String policyClause() {
        return policy == Wait.BLOCK ? "" : " " + policy.name().replace('_', ' ');
    }
}
