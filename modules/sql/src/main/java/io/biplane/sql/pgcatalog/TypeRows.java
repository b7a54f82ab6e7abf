package io.biplane.sql.pgcatalog;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.OperatorSignature;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Rows about types and what can be done with them. */
final class TypeRows {
    /** The language of what is built in. Source: {@code pg_language.dat}. */
    private static final long INTERNAL_LANGUAGE = 12;

    private static final List<String> COMPARISONS = List.of("=", "<>", "<", "<=", ">", ">=");

    private TypeRows() {}

    static void types(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "oid",
                "typname",
                "typnamespace",
                "typowner",
                "typlen",
                "typbyval",
                "typtype",
                "typcategory",
                "typispreferred",
                "typisdefined",
                "typdelim",
                "typelem",
                "typarray",
                "typinput",
                "typoutput",
                "typreceive",
                "typsend",
                "typmodin",
                "typmodout",
                "typalign",
                "typstorage",
                "typtypmod",
                "typcollation");
        TypeFacts.all().forEach(type -> type(type, ObjectIds.ROOT, out));
        for (TableDescriptor defined : catalog.objects(ObjectType.TYPE)) {
            EnumType kind = ObjectLinks.enumOf(defined);
            Stream.of(kind.kind(), Types.arrayOf(kind))
                    .forEach(one ->
                            type(TypeFacts.of(one), SqlRole.oidOf(defined.acl().owner()), out));
        }
    }

    private static void type(TypeFacts type, long owner, RowWriter out) {
        out.row(
                type.oid(),
                type.name(),
                Relations.schemaOid(type.schema()),
                owner,
                type.length(),
                type.isByValue(),
                type.isPseudo() ? "p" : type.category().equals("E") ? "e" : "b",
                type.category(),
                type.isPreferred(),
                true,
                ",",
                type.element(),
                type.array(),
                type.functionOid(0),
                type.functionOid(1),
                type.functionOid(2),
                type.functionOid(3),
                type.functionOid(4),
                type.functionOid(5),
                type.alignment(),
                type.storage(),
                -1,
                type.collation());
    }

    static void casts(RowWriter out) {
        out.columns("oid", "castsource", "casttarget", "castcontext", "castmethod");
        for (Kind kind : Types.all()) {
            for (Conversion conversion : kind.conversions()) {
                String signature =
                        conversion.from().sqlName() + "::" + conversion.to().sqlName();
                out.row(
                        ObjectIds.named(signature),
                        conversion.from().oid(),
                        conversion.to().oid(),
                        switch (conversion.context()) {
                            case IMPLICIT -> "i";
                            case ASSIGNMENT -> "a";
                            case EXPLICIT -> "e";
                        },
                        conversion.isSame() ? "b" : "f");
            }
        }
    }

    static void operators(RowWriter out) {
        out.columns(
                "oid",
                "oprname",
                "oprnamespace",
                "oprowner",
                "oprkind",
                "oprcanhash",
                "oprleft",
                "oprright",
                "oprresult");
        for (Kind kind : Types.all()) {
            for (String symbol : COMPARISONS) {
                operator(
                        out,
                        symbol.equals("="),
                        OperatorSignature.infix(symbol, kind, kind, Kind.BOOL, (a, b) -> a));
            }
            kind.operators().forEach(operator -> operator(out, false, operator));
        }
    }

    private static void operator(RowWriter out, boolean canHash, OperatorSignature operator) {
        String left = operator.left().map(Kind::sqlName).orElse("");
        out.row(
                ObjectIds.named(left + operator.symbol() + operator.right().sqlName()),
                operator.symbol(),
                ObjectIds.CATALOG_SCHEMA,
                ObjectIds.ROOT,
                operator.left().isPresent() ? "b" : "l",
                canHash,
                operator.left().map(Kind::oid).orElse(0),
                operator.right().oid(),
                operator.result().oid());
    }

    /** Operators as REGOPERATOR has them, by id. */
    private static TreeMap<Long, String> signatures() {
        RowWriter out = new RowWriter(
                CatalogTables.of(CatalogTables.find("pg_catalog", "pg_operator").orElseThrow()));
        operators(out);
        TreeMap<Long, String> signatures = new TreeMap<>();
        for (Object[] row : out.rows()) {
            long left = (Long) row[7];
            signatures.put(
                    (Long) row[0],
                    row[1] + "(" + (left == 0 ? "NONE" : Definitions.type(left, -1)) + ","
                            + Definitions.type((Long) row[8], -1) + ")");
        }
        return signatures;
    }

    static Optional<String> operator(long oid) {
        return Optional.ofNullable(signatures().get(oid));
    }

    static Optional<Long> operator(String signature) {
        return signatures().entrySet().stream()
                .filter(known -> known.getValue().equals(signature))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    static void procedures(RowWriter out) {
        out.columns(
                "oid",
                "proname",
                "pronamespace",
                "proowner",
                "prolang",
                "procost",
                "prokind",
                "proisstrict",
                "proretset",
                "provolatile",
                "proparallel",
                "pronargs",
                "prorettype",
                "proargtypes",
                "prosrc");
        for (Procedure procedure : Procedure.all()) {
            Procedure.Sort sort = procedure.sort();
            out.row(
                    procedure.oid(),
                    procedure.name(),
                    ObjectIds.CATALOG_SCHEMA,
                    ObjectIds.ROOT,
                    INTERNAL_LANGUAGE,
                    1.0,
                    sort == Procedure.Sort.AGGREGATE ? "a" : "f",
                    sort != Procedure.Sort.AGGREGATE,
                    sort == Procedure.Sort.SET,
                    sort == Procedure.Sort.OF_SESSION ? "s" : "i",
                    "s",
                    procedure.arguments().size(),
                    procedure.result(),
                    procedure.arguments(),
                    procedure.name());
        }
    }

    static void languages(RowWriter out) {
        out.columns("oid", "lanname", "lanowner", "lanispl", "lanpltrusted")
                .row(INTERNAL_LANGUAGE, "internal", ObjectIds.ROOT, false, false);
    }
}
