package io.biplane.sql.ddl;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.Constraint;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.SequenceDefinition;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * SHOW CREATE ALL: statements that recreate the objects of a database, in an order in which they
 * load. Foreign keys come last, because they can form cycles. Used once.
 */
@NullMarked
final class CreateScript {
    private final CatalogSnapshot listed;
    private final CatalogSnapshot catalog;
    private final TreeSet<Long> seen = new TreeSet<>();
    private final List<String> creations = new ArrayList<>();
    private final List<String> links = new ArrayList<>();
    private final List<String> validations = new ArrayList<>();

    private CreateScript(CatalogSnapshot listed, CatalogSnapshot catalog) {
        this.listed = listed;
        this.catalog = catalog;
    }

    /** @param listed the part of {@code catalog} that the user may see */
    static List<String> of(
            ShowDefinitions.CreateAll all,
            CatalogSnapshot listed,
            CatalogSnapshot catalog,
            long databaseId) {
        return switch (all) {
            case TABLES -> new CreateScript(listed, catalog).tables(databaseId);
            case SCHEMAS ->
                Stream.concat(
                                Stream.of(Securable.SCHEMA),
                                listed.objects(databaseId, ObjectType.SCHEMA).stream()
                                        .map(TableDescriptor::name))
                        .map(name -> "CREATE SCHEMA " + Unparser.schema(name) + ";")
                        .toList();
            case TYPES ->
                listed.objects(databaseId, ObjectType.TYPE).stream()
                        // The enum of regions comes with its database.
                        .filter(type -> !listed.regionType(databaseId).equals(Optional.of(type)))
                        .map(type -> ObjectLinks.enumOf(type).values().stream()
                                .map(value ->
                                        Unparser.unparse(new Expr.StringLiteral(value.label(), 0)))
                                .collect(Collectors.joining(
                                        ", ",
                                        "CREATE TYPE " + ObjectListing.name(type) + " AS ENUM (",
                                        ");")))
                        .toList();
        };
    }

    private List<String> tables(long databaseId) {
        catalog.tables(databaseId).stream()
                .sorted(Comparator.comparingLong(TableDescriptor::id))
                .forEach(this::add);
        if (!validations.isEmpty()) {
            validations.addFirst(
                    "-- Validate foreign key constraints. These can fail if there was unvalidated data during the SHOW CREATE ALL TABLES");
        }
        return Stream.of(creations, links, validations).flatMap(List::stream).toList();
    }

    private void add(TableDescriptor object) {
        if (!object.info().type().isRelation()
                || listed.table(object.id()).isEmpty()
                || !seen.add(object.id())) {
            return;
        }
        if (ObjectLinks.isOfIdentity(catalog, object)) {
            // Its table creates it.
            object.info()
                    .sequence()
                    .flatMap(SequenceDefinition::owner)
                    .flatMap(owner -> catalog.table(owner.table()))
                    .ifPresent(this::add);
            return;
        }
        ObjectLinks.needs(catalog, object).forEach(this::add);
        TableDescriptor unowned = object;
        if (object.info().sequence().isPresent()) {
            SequenceDefinition sequence = object.info().sequence().get();
            unowned = object.toBuilder()
                    .info(object.info().with(sequence.ownedBy(Optional.empty())))
                    .build();
            ObjectListing.ownedBy(sequence, catalog)
                    .ifPresent(clause -> links.add(
                            "ALTER SEQUENCE " + ObjectListing.name(object) + clause + ";"));
        }
        creations.add(ObjectListing.createStatement(
                        unowned,
                        catalog,
                        () -> TableText.create(catalog, object, CreateScript::isInline))
                + ";");
        String alter = "ALTER TABLE " + ObjectListing.name(object);
        for (Constraint constraint : object.constraints().all()) {
            if (!isInline(constraint)) {
                links.add(
                        alter + " ADD " + TableText.constraint(catalog, object, constraint) + ";");
                if (constraint.isValidated()) {
                    validations.add(alter + " VALIDATE CONSTRAINT "
                            + Unparser.name(constraint.name()) + ";");
                }
            }
        }
    }

    /** CREATE TABLE would validate a constraint that is NOT VALID. */
    private static boolean isInline(Constraint constraint) {
        return constraint instanceof Constraint.Check && constraint.isValidated();
    }
}
