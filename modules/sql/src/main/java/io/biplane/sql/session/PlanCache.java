package io.biplane.sql.session;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.invariant.Invariant;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.generic.GenericStatement;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.Utf8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Statements that were parsed and planned before, by text, current database and declared parameter
 * types; bounded, the least recently used one leaves. A plan is handed out only while the catalog
 * holds the very versions of the tables it was made from, so a schema change simply misses.
 *
 * <p>Texts that differ in integers alone miss as others do and count as much work, but some of that
 * work is not done again: see {@code io.biplane.sql.generic}.
 */
public final class PlanCache {
    /** Fifty plans are enough for a typical workload; four times that leaves room. */
    static final int DEFAULT_CAPACITY = 200;

    private record PlanKey(String text, String database, List<SqlType> declared) {}

    /**
     * What texts that differ in integers alone were parsed to, and planned to.
     *
     * @param plan the last one made; absent before the first
     * @param isForAll whether it takes the integers as its parameters; else it is for those of one
     *     text
     * @param database with the schemas in which the plan's names were resolved
     */
    record Generic(
            GenericStatement statement,
            Optional<CompiledPlan> plan,
            boolean isForAll,
            String database) {}

    private final LinkedHashMap<String, ParsedStatement> statements;
    private final LinkedHashMap<PlanKey, CompiledPlan> plans;
    private final LinkedHashMap<String, Generic> generics;

    PlanCache(int capacity) {
        Invariant.check(capacity > 0, "capacity " + capacity);
        this.statements = bounded(capacity);
        this.plans = bounded(capacity);
        this.generics = bounded(capacity);
    }

    private static <K, V> LinkedHashMap<K, V> bounded(int capacity) {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > capacity;
            }
        };
    }

    /** The statement of {@code text}, which is parsed if it is not known. */
    ParsedStatement parse(String text, WorkCounters work) {
        ParsedStatement known = statements.get(text);
        if (known != null) {
            return known;
        }
        Optional<Generic> generic = generic(text);
        ParsedStatement parsed =
                generic.isPresent() ? generic.get().statement().parsed(text) : parseFirst(text);
        work.addTokensParsed(parsed.tokenCount());
        statements.put(text, parsed);
        return parsed;
    }

    private ParsedStatement parseFirst(String text) {
        Utf8.checkNoZero(text);
        ParsedStatement parsed = SqlParser.parse(text);
        GenericStatement.of(text, parsed)
                .ifPresent(statement ->
                        put(text, new Generic(statement, Optional.empty(), false, "")));
        return parsed;
    }

    /** What was parsed before and differs from {@code text} in integers at most. */
    Optional<Generic> generic(String text) {
        return GenericStatement.key(text).map(generics::get);
    }

    void put(String text, Generic generic) {
        GenericStatement.key(text).ifPresent(key -> generics.put(key, generic));
    }

    /** The plan of {@code text} if there is one that fits {@code catalog}. */
    Optional<CompiledPlan> plan(
            String text, String database, List<SqlType> declared, CatalogSnapshot catalog) {
        CompiledPlan plan = plans.get(new PlanKey(text, database, declared));
        boolean isKnown =
                plan != null && fits(plan, catalog) && !Buggify.at(BuggifyPoint.SQL_PLAN_FORGOTTEN);
        return isKnown ? Optional.of(plan) : Optional.empty();
    }

    static boolean fits(CompiledPlan plan, CatalogSnapshot catalog) {
        for (TableDescriptor table : plan.plan().tables()) {
            if (!catalog.isCurrent(table)) {
                return false;
            }
        }
        return plan.objects().fits(catalog);
    }

    void put(String text, String database, List<SqlType> declared, CompiledPlan plan) {
        plans.put(new PlanKey(text, database, declared), plan);
    }

    /** Forgets everything: the state of a server that has just started. */
    public void clear() {
        statements.clear();
        plans.clear();
        generics.clear();
    }
}
