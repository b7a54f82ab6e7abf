package io.biplane.sql.rewrite;

/**
 * What may be done to a query that would give the same rows without it. The first ones change the
 * relational tree, the others are the planner's.
 */
public enum RewriteRule {
    /** The query of a WITH that is read once stands where it is read. */
    INLINE_WITH,
    /** EXISTS, IN, ANY and their negations become semi and anti joins. */
    SEMI_JOIN,
    /** A subquery that a primary key limits to one row becomes a left join. */
    KEY_JOIN,
    /** An aggregate over the rows that equal something of the outer row becomes a group by that. */
    GROUP_JOIN,
    /** A lateral join whose right side can be read at once becomes a plain one. */
    LATERAL_JOIN,
    /** Conditions move down to the relation they are about. */
    PUSH_FILTER,
    /** Conditions on a prefix of the primary key become keys and spans. */
    KEY_SPANS,
    /** The order of keys, forwards or backwards, makes a sort superfluous. */
    KEY_ORDER,
    /** A scan reads no more rows than LIMIT lets through. */
    PUSH_LIMIT,
    /** Equalities between the sides of a join are looked up, not tried. */
    HASH_JOIN,
    /** Few rows that name others by the first columns of an index get those, instead of all. */
    LOOKUP_JOIN,
    /**
     * What is the same in each run of a subquery or recursion is computed once, and probed by hash.
     */
    REUSE_ROWS
}
