package io.biplane.sql.typing;

import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.enums.EnumType;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Finds the enums that type names stand for. */
@NullMarked
@FunctionalInterface
public interface UserTypes {
    UserTypes NONE = name -> Optional.empty();

    /** @param name of the type, after those of its database and schema if they were written */
    Optional<EnumType> find(String name);

    /**
     * The enums among some types. Stored expressions are bound without a catalog, and can name the
     * types of their columns.
     */
    static UserTypes among(List<SqlType> types) {
        return name -> types.stream()
                .flatMap(type -> EnumType.within(type.kind()).stream())
                .filter(kind -> name.equals(kind.name()) || isQualified(name, kind))
                .findFirst();
    }

    /** The database is ignored: a table shares it with its types, and it may have been renamed. */
    static boolean isQualified(String name, EnumType type) {
        return ("." + name).endsWith("." + type.schema() + "." + type.name());
    }
}
