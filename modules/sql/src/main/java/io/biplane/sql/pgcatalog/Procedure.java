package io.biplane.sql.pgcatalog;

import io.biplane.sql.scalar.ArrayFunctions;
import io.biplane.sql.scalar.Builtins;
import io.biplane.sql.scalar.SessionFunctions;
import io.biplane.sql.scalar.SetFunction;
import io.biplane.sql.types.AggregateSignature;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A function with one signature, as {@code pg_proc} has it.
 *
 * @param arguments ids of types
 * @param result id of a type
 */
record Procedure(long oid, String name, List<Long> arguments, long result, Sort sort) {
    /** What a function is called in. */
    enum Sort {
        /** Result of its arguments alone. */
        PLAIN,
        /** Result of the session, too. */
        OF_SESSION,
        AGGREGATE,
        /** Gives rows. */
        SET
    }

    /** Pseudo-type {@code internal}: of what reads and writes types. */
    private static final long INTERNAL = 2281;
    /** Pseudo-type {@code anyarray}. */
    private static final long ANY_ARRAY = 2277;

    private static final TreeMap<Long, Procedure> BY_OID = new TreeMap<>();

    static {
        for (String name : Builtins.names()) {
            Builtins.overloads(name)
                    .forEach(overload -> add(
                            name, overload.parameters(), overload.function().result(), Sort.PLAIN));
        }
        for (String name : SessionFunctions.names()) {
            SessionFunctions.overloads(name)
                    .forEach(overload -> add(
                            name,
                            overload.parameters(),
                            overload.function().result(),
                            Sort.OF_SESSION));
        }
        for (String name : List.of("now", "transaction_timestamp")) {
            add(name, List.of(), SqlType.TIMESTAMPTZ, Sort.OF_SESSION);
        }
        add("unique_rowid", List.of(), SqlType.INT8, Sort.OF_SESSION);
        for (String name : SetFunction.allNames()) {
            SetFunction.overloads(name)
                    .forEach(function -> add(
                            name,
                            function.parameters().stream().map(SqlType::kind).toList(),
                            function.columns().get(0),
                            Sort.SET));
        }
        for (String name : ArrayFunctions.NAMES) {
            put(ObjectIds.named(name), name, List.of(ANY_ARRAY), Kind.INT8.oid(), Sort.PLAIN);
        }
        for (String name : Types.aggregateNames()) {
            for (Kind kind : Types.all()) {
                Optional<AggregateSignature> found = Types.aggregate(name, kind);
                found.ifPresent(signature ->
                        add(name, List.of(kind), SqlType.of(signature.result()), Sort.AGGREGATE));
            }
        }
        for (TypeFacts type : TypeFacts.all()) {
            for (int i = 0; i < TypeFacts.FUNCTIONS; i++) {
                String[] function = type.function(i);
                long oid = Long.parseLong(function[1]);
                if (oid != 0 && !BY_OID.containsKey(oid)) {
                    put(oid, function[0], List.of(INTERNAL), INTERNAL, Sort.PLAIN);
                }
            }
        }
    }

    private static void add(String name, List<Kind> kinds, SqlType result, Sort sort) {
        String signature =
                name + kinds.stream().map(Kind::sqlName).collect(Collectors.joining(",", "(", ")"));
        List<Long> arguments = kinds.stream().map(kind -> (long) kind.oid()).toList();
        put(ObjectIds.named(signature), name, arguments, result.kind().oid(), sort);
    }

    private static void put(long oid, String name, List<Long> arguments, long result, Sort sort) {
        BY_OID.put(oid, new Procedure(oid, name, arguments, result, sort));
    }

    /** All functions there are, ordered by id. */
    static Collection<Procedure> all() {
        return Collections.unmodifiableCollection(BY_OID.values());
    }

    static Optional<Procedure> withOid(long oid) {
        return Optional.ofNullable(BY_OID.get(oid));
    }

    static List<Procedure> named(String name) {
        List<Procedure> found = new ArrayList<>();
        for (Procedure procedure : BY_OID.values()) {
            if (procedure.name().equals(name)) {
                found.add(procedure);
            }
        }
        return found;
    }

    String argumentText() {
        return arguments.stream()
                .map(type -> Definitions.type(type, -1))
                .collect(Collectors.joining(", "));
    }

    /** As REGPROCEDURE has it. */
    String signature() {
        return name + "(" + argumentText().replace(", ", ",") + ")";
    }

    String resultText() {
        return (sort == Sort.SET ? "SETOF " : "") + Definitions.type(result, -1);
    }

    /** The statement that would make it. Source: {@code pg_get_functiondef}. */
    String definition() {
        return "CREATE OR REPLACE FUNCTION pg_catalog." + name + "(" + argumentText() + ")\n"
                + " RETURNS " + resultText() + "\n LANGUAGE internal\n"
                + (sort == Sort.PLAIN ? " IMMUTABLE" : " STABLE") + " STRICT\n"
                + "AS $function$" + name + "$function$\n";
    }
}
