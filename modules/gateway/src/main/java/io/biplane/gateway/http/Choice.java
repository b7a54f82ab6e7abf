package io.biplane.gateway.http;

import io.biplane.gateway.http.ClusterStatus.VirtualCluster;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which page a request gets. Source: docs/reference/cockroachdb-virtual-clusters.md §8:
 * {@code ?cluster=}, then the header, then the cookie, then the default target; for one that is not
 * served the default target or the system's, unless the request says {@code nofallback=true}.
 */
sealed interface Choice {
    /** Names the virtual cluster in a request of a program. */
    String HEADER = "X-Cockroach-Tenant";

    /** Names it as a SQL client does. */
    Pattern OPTION = Pattern.compile("(?:^|\\s)(?:-c\\s*|--)cluster=(\\S+)");

    /** Names it in those of a browser. */
    String COOKIE = "tenant";

    /**
     * This one.
     *
     * @param isAnother whether the wanted one is not served, so that the cookie that may name it is
     *     to go
     */
    record Shown(View view, boolean isAnother) implements Choice {}

    /** None, and why. */
    record Refused(int code, String reason) implements Choice {}

    /** What a request gets of a cluster. An operator who names nothing gets the overview. */
    static Choice of(Request request, Visitor visitor, ClusterStatus status) {
        Optional<String> wanted = wanted(request).map(name -> within(status, name));
        boolean namesNothing = wanted.isEmpty() && request.parameter("page").isEmpty();
        if (request.parameter("view").equals("overview") || namesNothing && visitor.isOperator()) {
            return visitor.isOperator()
                    ? new Shown(new View(status, Optional.empty(), visitor), false)
                    : new Refused(
                            403,
                            "The overview shows all virtual clusters, and is for administrators of system.");
        }
        if (wanted.isEmpty()) {
            return other(visitor, status, false);
        }
        String name = wanted.get();
        Optional<VirtualCluster> found = status.virtualCluster(name);
        if (found.filter(VirtualCluster::isOpen).isEmpty()) {
            return isStrict(request)
                    ? new Refused(503, unavailable(name, found.isPresent(), visitor))
                    : other(visitor, status, true);
        }
        return visitor.maySee(name)
                ? new Shown(new View(status, found, visitor), false)
                : new Refused(
                        403,
                        "Your login is not valid in the virtual cluster " + name
                                + ". Each virtual cluster has its own users.");
    }

    private static String within(ClusterStatus status, String name) {
        String prefix = status.name() + ".";
        return name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    }

    private static String unavailable(String name, boolean exists, Visitor visitor) {
        if (exists && visitor.maySee(name)) {
            return "The service of the virtual cluster " + name
                    + " is not started. An administrator of system starts it with ALTER VIRTUAL CLUSTER "
                    + name + " START SERVICE SHARED.";
        }
        return "No virtual cluster named " + name + " is running. Pick one at the top.";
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

    /** The name in a request; {@code options=-ccluster=NAME} is as good as {@code cluster=NAME}. */
    static Optional<String> wanted(Request request) {
        Matcher option = OPTION.matcher(request.parameter("options"));
        return Stream.of(
                        request.parameter("cluster"),
                        option.find() ? option.group(1) : "",
                        request.header(HEADER),
                        request.cookie(COOKIE))
                .filter(Predicate.not(String::isEmpty))
                .findFirst();
    }

    private static boolean isStrict(Request request) {
        return request.parameter("nofallback").equals("true");
    }

    private static Optional<Refused> refusal(Request request, String unserved) {
        return isStrict(request)
                ? Optional.of(new Refused(
                        503, "service unavailable for target tenant (" + unserved + ")"))
                : Optional.empty();
    }

    /** The default target, or else what there is for this visitor. */
    private static Choice other(Visitor visitor, ClusterStatus status, boolean isAnother) {
        return Stream.concat(Stream.of(status.defaultTarget()), visitor.virtualClusters().stream())
                .filter(visitor::maySee)
                .flatMap(name -> status.virtualCluster(name).stream())
                .filter(VirtualCluster::isOpen)
                .findFirst()
                .<Choice>map(
                        own -> new Shown(new View(status, Optional.of(own), visitor), isAnother))
                .orElse(new Refused(403, "None of your virtual clusters is running."));
    }
}
