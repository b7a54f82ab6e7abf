package io.biplane.sql.privilege;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The owner of an object and the grants on it. The owner and members of admin hold all privileges
 * without an entry.
 *
 * @param grants by grantee; none is empty
 */
public record Acl(String owner, SortedMap<String, PrivilegeSet> grants) {
    /** That of a table which root has created. */
    public static final Acl OF_ROOT = of(Principal.ROOT.name());

    public Acl {
        TreeMap<String, PrivilegeSet> kept = new TreeMap<>(grants);
        kept.values().removeIf(PrivilegeSet::isEmpty);
        grants = Collections.unmodifiableSortedMap(kept);
    }

    public static Acl of(String owner) {
        return new Acl(owner, new TreeMap<>());
    }

    public boolean isOwnedBy(Principal user) {
        return user.isAdmin() || user.inherits(owner);
    }

    /** Whether the user has a privilege, itself or by inheritance. */
    public boolean allows(Principal user, ObjectPrivilege privilege) {
        if (isOwnedBy(user)) {
            return true;
        }
        for (Map.Entry<String, PrivilegeSet> grant : grants.entrySet()) {
            if (user.inherits(grant.getKey()) && grant.getValue().has(privilege.name())) {
                return true;
            }
        }
        return false;
    }

    /** All that the user holds, itself and by inheritance. */
    public PrivilegeSet heldBy(Principal user) {
        return isOwnedBy(user)
                ? PrivilegeSet.EVERYTHING
                : grants.entrySet().stream()
                        .filter(grant -> user.inherits(grant.getKey()))
                        .map(Map.Entry::getValue)
                        .reduce(PrivilegeSet.NONE, PrivilegeSet::with);
    }

    /** The grants, and those that the owner, root and admin have implicitly. */
    public SortedMap<String, PrivilegeSet> shown() {
        TreeMap<String, PrivilegeSet> all = new TreeMap<>(grants);
        Stream.of(owner, Principal.ROOT.name(), Principal.ADMIN.name())
                .forEach(name -> all.put(name, PrivilegeSet.EVERYTHING));
        return all;
    }

    public Acl ownedBy(String newOwner) {
        return new Acl(newOwner, grants);
    }

    /** With these grants too. */
    public Acl with(Map<String, PrivilegeSet> more) {
        TreeMap<String, PrivilegeSet> all = new TreeMap<>(grants);
        more.forEach((grantee, privileges) -> all.merge(grantee, privileges, PrivilegeSet::with));
        return new Acl(owner, all);
    }

    /** After a GRANT or REVOKE that was checked for this kind of object. */
    public Acl after(GrantChange change, ObjectKind kind) {
        TreeMap<String, PrivilegeSet> all = new TreeMap<>(grants);
        for (String grantee : change.changedGrantees(kind.word())) {
            all.put(
                    grantee,
                    change.applyTo(
                            all.getOrDefault(grantee, PrivilegeSet.NONE), kind.privileges()));
        }
        return new Acl(owner, all);
    }
}
