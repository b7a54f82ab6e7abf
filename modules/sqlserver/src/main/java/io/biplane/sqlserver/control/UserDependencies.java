package io.biplane.sqlserver.control;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.sql.ast.Query;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.types.KeyEncoding;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a user from being dropped while descriptors name it, since a later user of that name would
 * inherit its objects and grants. Source: CockroachDB "DROP ROLE".
 */
@NullMarked
final class UserDependencies {
    /** Objects that the error lists. Our choice. */
    private static final int LISTED_MAX = 20;

    private UserDependencies() {}

    /** Fails with 2BP01 if one of the users owns an object or has a grant on one. */
    static Promise<?> check(KvTransaction transaction, TenantId tenant, List<Query.Name> users) {
        return new CatalogStore(KeyEncoding.tenantPrefix(tenant.value()))
                .load(transaction)
                .then(catalog -> users.stream()
                        // DROP USER has another refusal for root and admin, and public is no user.
                        .filter(user -> !Principal.isBuiltIn(user.text())
                                && !user.text().equals(GrantChange.PUBLIC))
                        .forEach(user -> check(catalog, user)));
    }

    private static void check(CatalogSnapshot catalog, Query.Name user) {
        List<String> found = new ArrayList<>();
        for (DatabaseDescriptor database : catalog.databases()) {
            for (Securable object : Securable.within(database, catalog)) {
                String name = object.kind().word() + " " + String.join(".", object.path());
                if (object.acl().owner().equals(user.text())) {
                    found.add("owner of " + name);
                } else if (object.acl().grants().containsKey(user.text())) {
                    found.add("privileges for " + name);
                }
            }
            if (database.access()
                    .allDefaults()
                    .anyMatch(acl -> acl.owner().equals(user.text())
                            || acl.grants().containsKey(user.text()))) {
                found.add("default privileges in database " + database.name());
            }
        }
        if (!found.isEmpty()) {
            throw SqlError.of(
                            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                            "role " + user.text()
                                    + " cannot be dropped because some objects depend on it")
                    .at(user.position())
                    .detail(String.join("\n", found.subList(0, Math.min(found.size(), LISTED_MAX))))
                    .hint("Give its objects away with REASSIGN OWNED, and revoke its privileges.")
                    .toException();
        }
    }
}
