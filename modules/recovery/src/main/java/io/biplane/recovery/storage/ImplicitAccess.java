package io.biplane.recovery.storage;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.SystemPrivileges;

import org.jspecify.annotations.NullMarked;

import java.net.URI;
import java.util.Objects;

/**
 * Storage that is reached with a node's disk, identity or network instead of the user's
 * credentials. Source: CockroachDB "BACKUP", on destination privileges.
 */
@NullMarked
public final class ImplicitAccess {
    private ImplicitAccess() {}

    /** Fails with 42501 if the URI is of such storage, and the user may not use that. */
    public static Promise<Unit> check(String written, ControlContext context) {
        StorageUri uri = StorageUri.parse(written);
        String query = Objects.requireNonNullElse(URI.create(uri.text()).getQuery(), "");
        return uri.scheme() == StorageUri.Scheme.NODELOCAL
                        || query.matches("(?is)(.*&)?(AUTH=implicit|AWS_ENDPOINT=).*")
                ? SystemPrivileges.require(context, SystemPrivilege.EXTERNALIOIMPLICITACCESS)
                : Promise.done();
    }
}
