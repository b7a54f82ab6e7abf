package io.biplane.sql.ast;

import io.biplane.sql.privilege.SystemPrivilege;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * A statement on the cluster as a whole, which declares who may run it. One that declares nothing
 * is for members of admin.
 */
@NullMarked
public interface Restricted {
    /** The command tag. */
    String tag();

    /** The system privileges that together allow it. Empty if no privilege does. */
    default List<SystemPrivilege> privileges() {
        return List.of();
    }

    /** Whether any user may submit it, because its handler decides by what it concerns. */
    default boolean isForAnyUser() {
        return false;
    }

    /** The message for a user who lacks one of {@link #privileges}. */
    default String refusal(String user, SystemPrivilege missing) {
        return missing.refusal(user);
    }
}
