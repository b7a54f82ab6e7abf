package io.biplane.gateway.http;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which page a request gets. Source: docs/reference/virtual-clusters.md §8: {@code ?cluster=}, then
 * the header, then the cookie, then the default target; for one that is not served the default
 * target or the system's, unless the request says {@code nofallback=true}.
 */
sealed interface Choice {
    /** Names the virtual cluster in a request of a program. */
    String HEADER = "X-Cockroach-Tenant";

    /** Names it in those of a browser. */
    String COOKIE = "tenant";

    /**
     * This one.
     *
     * @param isAnother whether the wanted one is not served, so that cookies that may name it are
     *     to go
     */
    record Shown(View view, boolean isAnother) implements Choice {}

    /** None, and why. */
    record Refused(int code, String reason) implements Choice {}

    /** What a request gets of a cluster. */
    static Choice of(Request request, Visitor visitor, ClusterStatus status) {
        if (request.parameter("view").equals("overview")) {
            return visitor.isOperator()
                    ? new Shown(new View(Optional.empty(), visitor), false)
                    : new Refused(403, "the overview is for administrators of system");
        }
        Optional<String> wanted = wanted(request);
        if (wanted.isEmpty()) {
            return other(visitor, status, false);
        }
        if (!status.serves(wanted.get())) {
            return refusal(request, wanted.get())
                    .<Choice>map(Function.identity())
                    .orElseGet(() -> other(visitor, status, true));
        }
        return visitor.maySee(wanted.get())
                ? new Shown(new View(wanted, visitor), false)
                : new Refused(403, "your login is none of virtual cluster " + wanted.get());
    }

    /** Empty unless a request insists on a virtual cluster that has no server on this node. */
    static Optional<Refused> ofHealth(Request request, String node, ClusterStatus status) {
        return wanted(request)
                .filter(name -> !status.serves(name, node))
                .flatMap(name -> refusal(request, name));
    }

    /**
     * Whose metrics a request gets. Only a name that no virtual cluster has falls back, so that the
     * scrape of one whose service has stopped gets nobody else's series.
     */
    static String ofMetrics(Request request, ClusterStatus status) {
        return Stream.concat(wanted(request).stream(), Stream.of(status.defaultTarget()))
                .filter(status.names()::contains)
                .findFirst()
                .orElse(ClusterStatus.SYSTEM);
    }

    private static Optional<String> wanted(Request request) {
        return Stream.of(
                        request.parameter("cluster"),
                        request.header(HEADER),
                        request.cookie(COOKIE))
                .filter(Predicate.not(String::isEmpty))
                .findFirst();
    }

    private static Optional<Refused> refusal(Request request, String unserved) {
        return request.parameter("nofallback").equals("true")
                ? Optional.of(new Refused(
                        503, "service unavailable for target tenant (" + unserved + ")"))
                : Optional.empty();
    }

    /** The default target, the system, or what there is for this visitor. */
    private static Choice other(Visitor visitor, ClusterStatus status, boolean isAnother) {
        return Stream.concat(
                        Stream.of(status.defaultTarget(), ClusterStatus.SYSTEM),
                        visitor.pages().stream())
                .filter(name -> status.serves(name) && visitor.maySee(name))
                .findFirst()
                .<Choice>map(name -> new Shown(new View(Optional.of(name), visitor), isAnother))
                .orElse(new Refused(403, "no virtual cluster that is served has a page for you"));
    }
}
