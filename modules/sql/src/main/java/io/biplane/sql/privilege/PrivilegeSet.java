package io.biplane.sql.privilege;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The privileges of one grantee on one object, by name.
 *
 * @param grantable for each privilege, whether it is held WITH GRANT OPTION. Beside {@link #ALL}
 *     only those remain that add a grant option to it.
 */
public record PrivilegeSet(SortedMap<String, Boolean> grantable) {
    /** Stands for every privilege of the object's kind. */
    public static final String ALL = "ALL";

    public static final PrivilegeSet NONE = new PrivilegeSet(new TreeMap<>());

    /** What owners and members of admin hold. */
    public static final PrivilegeSet EVERYTHING = of(List.of(ALL), true);

    /** Marks a grant option in the stored form, as in PostgreSQL's access lists. */
    private static final String OPTION = "*";

    public PrivilegeSet {
        TreeMap<String, Boolean> kept = new TreeMap<>(grantable);
        Boolean isAllGrantable = kept.get(ALL);
        if (isAllGrantable != null) {
            kept.values().removeIf(isGrantable -> isAllGrantable || !isGrantable);
            kept.put(ALL, isAllGrantable);
        }
        grantable = Collections.unmodifiableSortedMap(kept);
    }

    public static PrivilegeSet of(List<String> privileges, boolean isGrantable) {
        TreeMap<String, Boolean> held = new TreeMap<>();
        privileges.forEach(privilege -> held.put(privilege, isGrantable));
        return new PrivilegeSet(held);
    }

    /** Reads what {@link #stored} wrote. */
    public static PrivilegeSet parse(String stored) {
        TreeMap<String, Boolean> held = new TreeMap<>();
        for (String word : stored.split(",", -1)) {
            if (!word.isEmpty()) {
                held.put(word.replace(OPTION, ""), word.endsWith(OPTION));
            }
        }
        return new PrivilegeSet(held);
    }

    /** For example {@code INSERT,SELECT*}. */
    public String stored() {
        return String.join(
                ",",
                grantable.entrySet().stream()
                        .map(held -> held.getKey() + (held.getValue() ? OPTION : ""))
                        .toList());
    }

    public boolean isEmpty() {
        return grantable.isEmpty();
    }

    public boolean has(String privilege) {
        return grantable.containsKey(privilege) || grantable.containsKey(ALL);
    }

    public boolean mayGrant(String privilege) {
        return grantable.getOrDefault(privilege, false) || grantable.getOrDefault(ALL, false);
    }

    /** The union. */
    public PrivilegeSet with(PrivilegeSet other) {
        TreeMap<String, Boolean> held = new TreeMap<>(grantable);
        other.grantable.forEach(
                (privilege, isGrantable) -> held.merge(privilege, isGrantable, Boolean::logicalOr));
        return new PrivilegeSet(held);
    }

    /**
     * What remains after a REVOKE.
     *
     * @param isOnlyOption whether the privileges stay and only their grant option goes
     * @param every the privileges that {@link #ALL} stands for
     */
    public PrivilegeSet without(List<String> privileges, boolean isOnlyOption, List<String> every) {
        TreeMap<String, Boolean> held = new TreeMap<>(grantable);
        boolean isAll = privileges.contains(ALL);
        if (!isAll && (isOnlyOption ? mayGrant(ALL) : has(ALL))) {
            every.forEach(privilege -> held.put(privilege, mayGrant(privilege)));
            held.remove(ALL);
        }
        for (String privilege : isAll ? grantable.keySet() : privileges) {
            held.computeIfPresent(privilege, (name, before) -> isOnlyOption ? Boolean.FALSE : null);
        }
        return new PrivilegeSet(held);
    }
}
