package io.biplane.gateway.http;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Answers the request that a page polls: the state of the header, and either the page's content and
 * its new events, or why the visitor does not get them. Polling holds no connection, so a browser's
 * limit of six for a host does not limit the tabs.
 */
@NullMarked
final class PageState {
    private static final int WINDOW_SECONDS = 120;
    private static final int WINDOW_SECONDS_MAX = 600;

    private final Backend backend;
    private final Request request;
    private final Reply reply;
    private final Site site;
    private final Visitor visitor;
    private final Map<String, Object> state = new LinkedHashMap<>();

    private record Tab(String id, String title) {}

    /** @param site whose login the visitor has */
    PageState(Backend backend, Site site, Visitor visitor, Request request, Reply reply) {
        this.backend = backend;
        this.site = site;
        this.visitor = visitor;
        this.request = request;
        this.reply = reply;
    }

    void send() throws IOException, InterruptedException {
        addHeader();
        Choice choice = choice();
        if (choice instanceof Choice.Shown shown) {
            if (shown.isAnother()) {
                reply.forget(Choice.COOKIE);
            }
            send(shown.view());
        } else if (choice instanceof Choice.Refused refused) {
            refuse(refused.code(), refused.reason());
        }
    }

    /** An operator's prompt reaches all clusters, and so do the pages. */
    private List<ClusterStatus> visible() {
        return visitor.isOperator()
                ? backend.sites().stream().map(Site::status).toList()
                : List.of(site.status());
    }

    private Choice choice() {
        String wanted = Choice.wanted(request).orElse("");
        ClusterStatus status = visible().stream()
                .filter(one -> wanted.startsWith(one.name() + "."))
                .findFirst()
                .orElse(site.status());
        return Choice.of(
                request,
                visitor.isOperator() ? Visitor.operator(visitor.user(), status) : visitor,
                status);
    }

    private void addHeader() {
        Backend.Moment moment = backend.moment();
        ClusterStatus own = site.status();
        state.put("time", Json.seconds(moment.atNanos()));
        state.put("paused", moment.pace().isPaused());
        state.put("speed", moment.pace().speed());
        state.put("user", visitor.user());
        state.put("secure", site.logins().isSecure());
        state.put("operator", visitor.isOperator());
        state.put(
                "names",
                visible().stream()
                        .flatMap(status -> status.names().stream()
                                .filter(name -> visitor.isOperator() || visitor.maySee(name))
                                .map(status::fullName))
                        .toList());
        if (visitor.isOperator()) {
            state.put("step", moment.pace().step());
            state.put("default_target", own.fullName(own.defaultTarget()));
            Map<String, Long> ids = new TreeMap<>();
            visible()
                    .forEach(status -> status.virtualClusters()
                            .forEach(one -> ids.put(status.fullName(one.name()), one.id())));
            state.put("ids", ids);
            Map<String, Object> extras = new TreeMap<>();
            backend.extras().forEach((name, value) -> extras.put(name, value.get()));
            state.put("extras", extras);
        }
    }

    private void send(View view) throws IOException, InterruptedException {
        List<Page> tabs =
                Arrays.stream(Page.values()).filter(page -> page.isOf(view)).toList();
        String id = request.parameter("page");
        Optional<Page> page = id.isEmpty()
                ? tabs.stream()
                        .filter(one -> one.refusal(view).isEmpty())
                        .findFirst()
                        .or(() -> tabs.stream().findFirst())
                : Page.withId(id);
        state.put("cluster", view.fullName());
        state.put("admin", view.principal().isAdmin());
        state.put(
                "tabs", tabs.stream().map(tab -> new Tab(tab.id(), tab.title())).toList());
        state.put("page", page.map(Page::id));
        Optional<String> refusal = page.flatMap(one -> one.refusal(view));
        state.put("feed", feed(view, page.isPresent() && refusal.isEmpty()));
        if (page.isEmpty()) {
            refuse(404, "There is no page " + id + ".");
        } else if (refusal.isPresent()) {
            refuse(403, refusal.get());
        } else {
            send(view, page.get());
        }
    }

    /** Events name clients and the values of settings, so they are for administrators. */
    private Events.Batch feed(View view, boolean isShown) {
        Events events = backend.events();
        boolean isCurrent = request.number("epoch", events.epoch()) == events.epoch();
        return events.after(
                isCurrent ? request.number("after", 0) : 0,
                view,
                isShown && view.principal().isAdmin(),
                request.parameter("routine").equals("true"));
    }

    private void send(View view, Page page) throws IOException, InterruptedException {
        int window = (int) Math.min(WINDOW_SECONDS_MAX, request.number("window", WINDOW_SECONDS));
        List<ClusterStatus> statuses = visible();
        try {
            state.put(
                    "data",
                    backend.query(
                            List.of(page, view.fullName(), visitor, window),
                            watch -> page.content(new PageQuery(watch, statuses, view, window))));
            reply.json(200, Json.of(state));
        } catch (TimeoutException busy) {
            state.put("busy", true);
            refuse(503, "The simulation is busy. This page will update when it continues.");
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof ContentUnknown unknown) {
                refuse(503, String.valueOf(unknown.getMessage()));
            } else {
                refuse(500, "This page failed, which is a bug in Biplane: " + failure.getCause());
            }
        }
    }

    private void refuse(int code, String reason) throws IOException {
        state.put("error", reason);
        if (!state.containsKey("feed")) {
            state.put("feed", feed(new View(site.status(), Optional.empty(), visitor), false));
        }
        reply.json(code, Json.of(state));
    }
}
