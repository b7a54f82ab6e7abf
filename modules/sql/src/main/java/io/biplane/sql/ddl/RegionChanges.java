package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.RegionAction;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.RegionConfig;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.TableLocality;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.enums.EnumValue;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Changes the regions of a database in one transaction: its descriptor, its enum of regions, and
 * the tables that use the enum. Zones are derived from these descriptors, so they follow.
 */
@NullMarked
final class RegionChanges {
    private final CatalogEdit edit;
    private final DatabaseDescriptor database;

    RegionChanges(CatalogEdit edit, DatabaseDescriptor database) {
        this.edit = edit;
        this.database = database;
    }

    Promise<?> alter(RegionAction action) {
        if (database.id() == DatabaseDescriptor.SYSTEM.id()) {
            throw SqlError.unsupported(
                            "a region of the database system",
                            "Place a virtual cluster's system tables with ALTER DATABASE system CONFIGURE ZONE.",
                            0)
                    .toException();
        }
        Optional<RegionConfig> next =
                new RegionRules(edit.session().regions()).altered(database, action);
        return next.equals(database.regions())
                ? Promise.done()
                : set(next, action instanceof RegionAction.SetPrimary);
    }

    /** @param isNewPrimary then the database may have no zone that was set by hand */
    Promise<?> set(Optional<RegionConfig> next, boolean isNewPrimary) {
        TreeSet<Long> objects = new TreeSet<>(List.of(database.id()));
        edit.catalog().tables(database.id()).forEach(table -> objects.add(table.id()));
        return edit.session()
                .regions()
                .claimZones(
                        edit.transaction(),
                        edit.catalog(),
                        objects,
                        Optional.of(database.id()).filter(_ -> isNewPrimary))
                .flatMap(_ -> edit.catalog()
                        .regionType(database.id())
                        .map(type -> next.map(config -> changeType(type, config))
                                .orElseGet(() -> dropType(type)))
                        .orElseGet(() -> createType(next.orElseThrow())))
                .then(_ -> edit.store().change(edit.transaction(), database.withRegions(next)));
    }

    private Promise<Unit> createType(RegionConfig config) {
        QualifiedName name = new QualifiedName(database.name(), RegionConfig.TYPE_NAME);
        return edit.store()
                .name(edit.transaction(), name)
                .flatMap(entry -> {
                    if (entry.tableId().isPresent()) {
                        throw NewObject.taken(ObjectType.TYPE, name.table(), 0);
                    }
                    return NewObject.at(
                            entry,
                            edit.store(),
                            edit.transaction(),
                            edit.session(),
                            ObjectType.TYPE);
                })
                .then(place -> edit.create(place, type(place, config)))
                .unit();
    }

    /** The first version of the enum of regions. */
    static TableDescriptor type(NewObject place, RegionConfig config) {
        return EnumStatements.describe(place, values(List.of(), config));
    }

    /** The values are ordered by name. Those that stay keep their place, which rows store. */
    private static List<EnumValue> values(List<EnumValue> old, RegionConfig config) {
        TreeMap<String, Double> orders = new TreeMap<>();
        old.stream()
                .filter(value -> config.has(value.label()))
                .forEach(value -> orders.put(value.label(), value.order()));
        for (String region : config.regions()) {
            if (!orders.containsKey(region)) {
                Optional<Double> before =
                        Optional.ofNullable(orders.lowerEntry(region)).map(Map.Entry::getValue);
                Optional<Double> after =
                        Optional.ofNullable(orders.higherEntry(region)).map(Map.Entry::getValue);
                orders.put(
                        region,
                        before.map(low -> after.map(high -> (low + high) / 2).orElse(low + 1))
                                .orElse(after.orElse(2.0) - 1));
            }
        }
        return orders.entrySet().stream()
                .map(one -> new EnumValue(one.getValue(), one.getKey()))
                .toList();
    }

    /**
     * A server with a lease on an old version of a table would write rows of a dropped region, or
     * leave a new region out of its uniqueness checks. So those leases end before the commit.
     */
    private Promise<Unit> changeType(TableDescriptor type, RegionConfig config) {
        RegionConfig old = database.regions().orElseThrow();
        if (old.regions().equals(config.regions()) && old.primary().equals(config.primary())) {
            return Promise.done();
        }
        EnumType kind = ObjectLinks.enumOf(type);
        EnumType next = kind.with(kind.id(), values(kind.values(), config));
        List<TableDescriptor> users = ObjectLinks.dependents(edit.catalog(), type);
        users.forEach(RegionChanges::checkNoPendingChange);
        List<TableDescriptor> leased = users.stream()
                .filter(table -> table.info().type() == ObjectType.TABLE
                        && !edit.made().contains(table.id()))
                .toList();
        return Async.each(
                        kind.values().stream()
                                .filter(value -> !config.has(value.label()))
                                .toList(),
                        value -> new RegionUses(edit, type, value).checkNone())
                .andThen(() -> leased.isEmpty()
                        ? Promise.done()
                        : edit.session()
                                .endLeases()
                                .apply(leased.stream()
                                        .map(edit.catalog()::qualifiedName)
                                        .toList()))
                .then(_ -> {
                    new EnumStatements(edit).replace(type, next);
                    leased.forEach(table -> edit.store().unmark(edit.transaction(), table.id()));
                });
    }

    private static void checkNoPendingChange(TableDescriptor table) {
        table.change().ifPresent(change -> {
            throw SqlError.of(
                            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                            "cannot perform database region changes while a schema change is underway on table \""
                                    + table.name() + "\"")
                    .hint("Try again when job " + change.jobId() + " has finished.")
                    .toException();
        });
    }

    /** The last region goes. Global tables become ordinary ones. */
    private Promise<Unit> dropType(TableDescriptor type) {
        ObjectLinks.dependents(edit.catalog(), type).stream().findFirst().ifPresent(user -> {
            throw SqlError.of(
                            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                            "cannot drop the last region because "
                                    + user.info().type().word() + " \"" + user.name()
                                    + "\" uses type " + RegionConfig.TYPE_NAME)
                    .hint("Give the table another locality, and drop its columns of that type.")
                    .toException();
        });
        return new RegionUses(edit, type, ObjectLinks.enumOf(type).values().getFirst())
                .checkNone()
                .then(_ -> {
                    edit.store()
                            .drop(
                                    edit.transaction(),
                                    type.id(),
                                    edit.catalog().qualifiedName(type));
                    edit.catalog().tables(database.id()).stream()
                            .filter(table -> !table.locality().equals(TableLocality.DEFAULT))
                            .forEach(table -> edit.change(table.toBuilder()
                                    .locality(TableLocality.DEFAULT)
                                    .build()));
                });
    }
}
