package io.biplane.gateway.http;

import io.biplane.gateway.watch.SessionWatch;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What all ports answer from. Requests read the status of the last look, and queue a query for
 * anything else; the simulation's thread answers the queries at its next look, equal ones once.
 */
@NullMarked
final class Backend {
    /** After this a page is told that the simulation is busy. */
    private static final long QUERY_SECONDS = 5;

    private final List<Site> sites;
    private final Map<String, WebConsole.Action> actions = new ConcurrentHashMap<>();
    private final Map<String, Supplier<Object>> extras = new ConcurrentHashMap<>();
    private final Map<Object, Query> queries = new ConcurrentHashMap<>();
    private volatile Events events = new Events(0);
    private volatile Moment moment = new Moment(0, new Pace(false, "x1", ""));
    private @Nullable SessionWatch watch;

    /** The last look. */
    record Moment(long atNanos, Pace pace) {}

    private record Query(Function<SessionWatch, Object> read, CompletableFuture<Object> answer) {}

    Backend(List<Site> sites) {
        this.sites = List.copyOf(sites);
    }

    /** The simulation's thread. Pages show this session once the result has been run. */
    Runnable watch(SessionWatch session, Map<SimCluster, String> homes) {
        Events next = new Events(events.epoch() + 1);
        next.follow(session);
        List<SimCluster> clusters = session.clusters().all();
        List<Runnable> showSites = new ArrayList<>();
        for (int i = 0; i < sites.size(); i++) {
            SimCluster cluster = clusters.get(i);
            showSites.add(sites.get(i).watch(cluster, homes.getOrDefault(cluster, "system")));
        }
        return () -> {
            watch = session;
            events = next;
            showSites.forEach(Runnable::run);
        };
    }

    /** The simulation's thread. */
    void look(Pace pace) {
        SessionWatch session = watch;
        if (session == null) {
            return;
        }
        sites.forEach(Site::look);
        moment = new Moment(session.nowNanos(), pace);
        for (Object key : List.copyOf(queries.keySet())) {
            Optional.ofNullable(queries.remove(key)).ifPresent(query -> answer(query, session));
        }
    }

    private static void answer(Query query, SessionWatch session) {
        try {
            query.answer().complete(query.read().apply(session));
        } catch (RuntimeException bug) {
            // A page must not end the session.
            query.answer().completeExceptionally(bug);
        }
    }

    /**
     * Reads a value on the simulation's thread.
     *
     * @param key equal for queries with the same answer
     */
    Object query(Object key, Function<SessionWatch, Object> read)
            throws InterruptedException, ExecutionException, TimeoutException {
        return queries.computeIfAbsent(key, any -> new Query(read, new CompletableFuture<>()))
                .answer()
                .get(QUERY_SECONDS, TimeUnit.SECONDS);
    }

    List<Site> sites() {
        return sites;
    }

    Events events() {
        return events;
    }

    Moment moment() {
        return moment;
    }

    /** By path. */
    Map<String, WebConsole.Action> actions() {
        return actions;
    }

    Map<String, Supplier<Object>> extras() {
        return extras;
    }
}
