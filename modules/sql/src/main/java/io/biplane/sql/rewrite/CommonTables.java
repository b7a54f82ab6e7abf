package io.biplane.sql.rewrite;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

/**
 * How often a common table is read.
 *
 * @param count everywhere below
 * @param countHere without the queries that run once a row, which see other arguments
 */
record CommonTables(int count, int countHere) {
    static CommonTables of(int id, Rel rel) {
        if (rel instanceof Rel.WithScan scan) {
            int own = scan.id() == id ? 1 : 0;
            return new CommonTables(own, own);
        }
        int count = 0;
        int countHere = 0;
        for (Scalar scalar : Rels.scalars(rel)) {
            count += inScalar(id, scalar);
        }
        for (Rel input : Rels.inputs(rel)) {
            CommonTables below = of(id, input);
            boolean isOther = rel instanceof Rel.Apply apply && apply.right() == input
                    || rel instanceof Rel.Recursion recursion && recursion.step() == input;
            count += below.count();
            countHere += isOther ? 0 : below.countHere();
        }
        return new CommonTables(count, countHere);
    }

    private static int inScalar(int id, Scalar scalar) {
        int count = scalar instanceof Scalar.Subquery subquery
                ? of(id, (Rel) subquery.relation()).count()
                : 0;
        for (Scalar child : Scalars.children(scalar)) {
            count += inScalar(id, child);
        }
        return count;
    }

    boolean isInlineable() {
        return count == 1 && countHere == 1;
    }

    /** The body with the definition in place of its one scan. */
    static Rel inline(Rel.With with) {
        return inline(with.body(), with);
    }

    private static Rel inline(Rel rel, Rel.With with) {
        return rel instanceof Rel.WithScan scan && scan.id() == with.id()
                ? with.definition()
                : Rels.mapInputs(rel, input -> inline(input, with));
    }
}
