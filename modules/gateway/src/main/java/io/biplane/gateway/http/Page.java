package io.biplane.gateway.http;

import io.biplane.sql.privilege.SystemPrivilege;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The pages of the console, and who may see each. Source: CockroachDB, "DB Console overview". The
 * browser has a component for each under {@code web/pages}.
 */
@NullMarked
enum Page {
    OVERVIEW("Overview", Scope.EVERYTHING, ChartPages::overview),
    NODES("Nodes", Scope.SYSTEM, SystemPages::nodes),
    METRICS("Metrics", Scope.ANY, ChartPages::metrics),
    RANGES("Ranges", Scope.SYSTEM, SystemPages::ranges),
    NETWORK("Network", Scope.SYSTEM, SystemPages::network),
    VIRTUAL_CLUSTERS("Virtual clusters", Scope.SYSTEM, SystemPages::virtualClusters),
    REPLICATION("Replication", Scope.SYSTEM, SystemPages::replication),
    SQL("SQL activity", Scope.DATA_PLANE, SqlPages::activity),
    JOBS("Jobs", Scope.DATA_PLANE, SqlPages::jobs),
    DATABASES("Databases", Scope.DATA_PLANE, SqlPages::databases);

    private final String title;
    private final Scope scope;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Function<PageQuery, Object> content;

    private enum Scope {
        /** All clusters at once. */
        EVERYTHING,
        SYSTEM,
        /** Also {@code system} in a cluster that is not virtualized. */
        DATA_PLANE,
        ANY
    }

    Page(String title, Scope scope, Function<PageQuery, Object> content) {
        this.title = title;
        this.scope = scope;
        this.content = content;
    }

    static Optional<Page> withId(String id) {
        return Arrays.stream(values()).filter(page -> page.id().equals(id)).findFirst();
    }

    /** The value of {@code ?page=}. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String title() {
        return title;
    }

    /** The simulation's thread. */
    Object content(PageQuery query) {
        return content.apply(query);
    }

    /** Whether the view has this page, for any user. */
    boolean isOf(View view) {
        if (view.virtualCluster().isEmpty()) {
            return scope == Scope.EVERYTHING;
        }
        return switch (scope) {
            case EVERYTHING -> false;
            case SYSTEM -> view.isSystem();
            case DATA_PLANE -> !view.isControlPlane();
            case ANY -> true;
        };
    }

    /** Why the visitor does not get this page; empty if the visitor does. */
    Optional<String> refusal(View view) {
        if (!isOf(view)) {
            return Optional.of(title
                    + switch (scope) {
                        case EVERYTHING ->
                            " shows all virtual clusters, and is for administrators of system.";
                        case SYSTEM ->
                            " is a page of system, which owns the nodes, the ranges and the other virtual clusters.";
                        case DATA_PLANE ->
                            " is a page of the virtual clusters that run applications. system has none.";
                        case ANY -> " is a page of one virtual cluster. Pick one at the top.";
                    });
        }
        boolean isRestricted = scope == Scope.SYSTEM || view.isControlPlane();
        return isRestricted && !view.has(SystemPrivilege.VIEWSYSTEMDATA)
                ? Optional.of(title
                        + " needs the role admin or the privilege VIEWSYSTEMDATA in system, and "
                        + view.visitor().user() + " has neither.")
                : Optional.empty();
    }
}
