package io.biplane.sql.rewrite;

import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Applies the rules to a tree, from its leaves up. Stateless but for the set of rules. */
public final class Rewriter {
    private final EnumSet<RewriteRule> rules;

    private Rewriter(Set<RewriteRule> rules) {
        this.rules = EnumSet.noneOf(RewriteRule.class);
        this.rules.addAll(rules);
    }

    /** One that keeps to {@code rules}; whatever they are, no scalar keeps a subquery. */
    public static Rewriter with(Set<RewriteRule> rules) {
        return new Rewriter(rules);
    }

    boolean uses(RewriteRule rule) {
        return rules.contains(rule);
    }

    /** An equal tree without subqueries in its scalars. */
    public Rel rewrite(Rel rel) {
        if (rel instanceof Rel.With with && uses(RewriteRule.INLINE_WITH)) {
            return rewriteWith(with);
        }
        Rel below = Rels.mapInputs(rel, this::rewrite);
        Rel hoisted = new Hoisting(this).hoist(below);
        return hoisted instanceof Rel.Apply apply ? simplify(apply) : hoisted;
    }

    /** {@code apply}, whose sides are rewritten, as a join if a rule allows it. */
    Rel simplify(Rel.Apply apply) {
        return new Decorrelation(this, apply).tryJoin().orElse(apply);
    }

    private Rel rewriteWith(Rel.With with) {
        CommonTables uses = CommonTables.of(with.id(), with.body());
        if (uses.count() == 0) {
            return rewrite(with.body());
        }
        return uses.isInlineable()
                ? rewrite(CommonTables.inline(with))
                : Rels.mapInputs(with, this::rewrite);
    }

    /**
     * An UPDATE's new values without subqueries: their results are further columns of the source.
     */
    public BoundStatement.Assigned rewrite(BoundStatement.Assigned update) {
        int width = Rels.types(update.source()).size();
        Hoisting hoisting = new Hoisting(this);
        hoisting.begin(rewrite(update.source()), width);
        List<BoundStatement.Set> sets = new ArrayList<>();
        for (BoundStatement.Set set : update.sets()) {
            Scalar value = hoisting.take(set.value());
            sets.add(new BoundStatement.Set(set.ordinal(), value));
        }
        return new BoundStatement.Assigned(hoisting.input(), sets);
    }
}
