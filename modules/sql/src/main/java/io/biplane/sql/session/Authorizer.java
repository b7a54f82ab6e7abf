package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.exec.StatementBounds;
import io.biplane.sql.privilege.Principal;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Applies {@link ObjectRules} to the statements of one session. It caches the roles of the
 * session's user, so that a cached plan is authorized without a read.
 *
 * <p>A lost role raises the user's revision, which the session learns before its next statement. A
 * gained role does not, so a refusal by cached roles is checked again with fresh ones.
 */
@NullMarked
final class Authorizer {
    /** Our choice: enough for the statements of a typical transaction, and quick to search. */
    private static final int REMEMBERED_MAX = 16;

    private final ControlPlane controlPlane;
    private final Supplier<SearchPath> path;
    private final StatementBounds bounds;
    private final String sessionUser;

    /** The session's user, or the role that it has set. */
    private String user;

    private boolean isRoot;

    /** Empty until a statement needs it, and again after the user has lost a role. */
    private Optional<Principal> cached = Optional.empty();

    /** The latest plans that passed, with the very user and catalog by which they did. */
    private final List<Allowed> allowed = new ArrayList<>();

    private record Allowed(List<TableUse> uses, Principal user, CatalogSnapshot catalog) {}

    Authorizer(
            String user,
            ControlPlane controlPlane,
            Supplier<SearchPath> path,
            StatementBounds bounds) {
        this.sessionUser = user;
        this.user = user;
        this.isRoot = user.equals(Principal.ROOT.name());
        this.controlPlane = controlPlane;
        this.path = path;
        this.bounds = bounds;
    }

    /** From now on {@code current} is who is checked, here and in the control plane. */
    void actAs(String current) {
        if (!current.equals(user)) {
            user = current;
            isRoot = current.equals(Principal.ROOT.name());
            cached = Optional.empty();
            controlPlane.actAs(current);
        }
    }

    void know(Principal own) {
        cached = Optional.of(own);
    }

    /** Root passes every check, and nothing is read for it. */
    boolean isRoot() {
        return isRoot;
    }

    /**
     * Takes the revision of the session's user. That of a role is not polled, so it is not cached.
     */
    void onRevision(long revision) {
        if (cached.isPresent()
                && (cached.get().revision() < revision || !user.equals(sessionUser))) {
            cached = Optional.empty();
        }
    }

    /** Whether the cached roles suffice for a plan. */
    @SuppressWarnings(
            "ReferenceEquality") // all three are immutable, and equals would cost more than the
    // check
    boolean allowsAtOnce(List<TableUse> uses, CatalogSnapshot catalog) {
        if (cached.isEmpty()) {
            return false;
        }
        Principal principal = cached.get();
        for (int i = 0; i < allowed.size(); i++) {
            Allowed known = allowed.get(i);
            if (known.uses() == uses && known.user() == principal && known.catalog() == catalog) {
                return true;
            }
        }
        if (!rules(principal, catalog).allows(uses)) {
            return false;
        }
        // An idle session must not keep many old catalogs alive.
        if (allowed.size() == REMEMBERED_MAX
                || (!allowed.isEmpty() && allowed.get(0).catalog() != catalog)) {
            allowed.clear();
        }
        allowed.add(new Allowed(uses, principal, catalog));
        return true;
    }

    /**
     * Fails with 42501 unless the user may run the statement. The catalogs are those of
     * {@link ObjectRules}.
     */
    Promise<?> check(CatalogSnapshot catalog, CatalogSnapshot latest, RangeStatement statement) {
        return users().then(users -> rules(own(users), catalog, latest).check(statement));
    }

    /** The same for a plan. */
    Promise<CompiledPlan> check(
            CatalogSnapshot catalog, CatalogSnapshot latest, CompiledPlan plan) {
        return cached.filter(known -> rules(known, catalog, latest).allows(plan.uses()))
                        .isPresent()
                ? Promise.ready(plan)
                : users().then(users ->
                                rules(own(users), catalog, latest).check(plan.uses(), users))
                        .map(users -> plan);
    }

    /** The session's user as last read; empty if it may have lost a role since. */
    Optional<Principal> cachedUser() {
        return cached;
    }

    /** Reads all users. */
    Promise<SortedMap<String, Principal>> users() {
        return bounds.cancellation()
                .orCancelled(controlPlane.users())
                .then(users -> cached = Optional.ofNullable(users.get(user)));
    }

    /** The session's user; fails with 42704 if it has been dropped. */
    Principal own(Map<String, Principal> users) {
        return Optional.ofNullable(users.get(user)).orElseThrow(() -> Principal.unknown(user));
    }

    ObjectRules rules(Principal principal, CatalogSnapshot catalog) {
        return rules(principal, catalog, catalog);
    }

    private ObjectRules rules(
            Principal principal, CatalogSnapshot catalog, CatalogSnapshot latest) {
        return new ObjectRules(principal, catalog, latest, path.get());
    }
}
