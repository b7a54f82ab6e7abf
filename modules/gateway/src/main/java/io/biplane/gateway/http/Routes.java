package io.biplane.gateway.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;

import io.biplane.gateway.http.EventFeed.Event;
import io.biplane.testbed.metrics.Exposition;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/**
 * Answers requests at one node's HTTP port.
 *
 * <pre>
 *   /health                200; with ?ready=1 503 while the node takes no clients; with
 *                          ?cluster=…&amp;nofallback=true 503 while it has no server of that one
 *   /_status/vars          metrics of the virtual cluster in ?cluster=…, or of the default one
 *   /metrics               the same, with static labels
 *   /login                 a form; POST username and password: lets in, and leads to the console
 *   /demologin             ?username=…&amp;password=…: the same by an address
 *   /logout                the login is over
 *   /                      the console
 *   /api/v1/cluster        nodes, virtual clusters, ranges, sessions
 *   /api/v1/events         what happens, as server-sent events
 *   /api/v1/console        POST: a line for the prompt; its answer is an event
 * </pre>
 *
 * <p>The first three need no login, as in the modelled system. The console and what it reads show
 * one virtual cluster ({@link Choice}) or, with {@code ?view=overview}, everything.
 */
final class Routes implements HttpHandler {
    /** Between two signs of life to a page that follows events. */
    private static final long BEAT_MILLIS = 5_000;

    /** A page that is opened sees so many of the events before. */
    private static final int EARLIER = 100;

    /** A line at the console is no longer than that. */
    private static final int LINE_BYTES_MAX = 64 * 1024;

    /** Pages that may follow events at a time; each takes a thread. */
    private static final Semaphore FOLLOWERS = new Semaphore(64);

    private static final String LOGIN = "/login";

    /** Names that no stranger can have lead here. */
    private static final Pattern OWN_HOST =
            Pattern.compile("|(.*\\.)?localhost|[\\d.]+|\\[.*]", Pattern.CASE_INSENSITIVE);

    /** What the console's page asks for besides. */
    private static final Map<String, String> PARTS =
            Map.of("/console.css", "text/css", "/console.js", "text/javascript");

    private final String node;
    private final WebConsole.Source source;

    /** The name that it listens under, if nobody logs in and only this machine can reach it. */
    private final Optional<String> privateName;

    /**
     * @param node whose port it is
     * @param address where it listens
     */
    Routes(String node, WebConsole.Source source, InetSocketAddress address) {
        boolean isPrivate =
                address.getAddress().isLoopbackAddress() && !source.logins().isSecure();
        this.privateName = isPrivate ? Optional.of(address.getHostString()) : Optional.empty();
        this.node = node;
        this.source = source;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = new Reply(exchange);
            reply.header("Cache-Control", "no-store");
            reply.header("Content-Security-Policy", "default-src 'self'");
            Request request = Request.of(exchange);
            if (isForeign(request)) {
                reply.text(
                        403,
                        "without logins this port answers to localhost and to addresses alone");
            } else if (request.path().equals("/api/v1/console")) {
                type(request, exchange, reply);
            } else if (request.path().equals(LOGIN) && request.isPost()) {
                logIn(Request.form(exchange), reply);
            } else {
                answer(request, reply);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Whether a page of another site may be asking, whose name leads to this machine (DNS
     * rebinding). Where people log in it has no cookie; health and metrics are everybody's.
     */
    private boolean isForeign(Request request) {
        String name = request.header("Host").replaceFirst(":\\d+$", "");
        return request.path().startsWith("/api/")
                && privateName.filter(own -> !own.equalsIgnoreCase(name)).isPresent()
                && !OWN_HOST.matcher(name).matches();
    }

    /** What everybody may ask for. */
    private void answer(Request request, Reply reply) throws IOException, InterruptedException {
        String path = request.path();
        if (path.equals("/health")) {
            health(request, reply);
        } else if (path.equals("/_status/vars")) {
            metrics(request, reply, Exposition.VARS);
        } else if (path.equals("/metrics")) {
            metrics(request, reply, Exposition.STATIC_LABELS);
        } else if (path.equals("/demologin")) {
            logIn(request, reply);
        } else if (path.equals("/logout")) {
            source.logins().logOut(request.cookie(source.cookie()));
            reply.redirect(LOGIN);
        } else if (path.equals(LOGIN)) {
            form(200, reply);
        } else if (PARTS.containsKey(path)) {
            reply.file(200, PARTS.get(path), path.substring(1));
        } else {
            guarded(request, reply);
        }
    }

    private void metrics(Request request, Reply reply, Exposition exposition) throws IOException {
        ClusterStatus status = source.status();
        Optional<Choice.Refused> unserved = Choice.ofHealth(request, node, status);
        if (unserved.isPresent()) {
            reply.text(unserved.get().code(), unserved.get().reason());
            return;
        }
        String target = Choice.ofMetrics(request, status);
        reply.send(
                200,
                Exposition.CONTENT_TYPE,
                source.metrics(node)
                        .map(all -> exposition.text(all.seenBy(target)))
                        .orElse(""));
    }

    private void health(Request request, Reply reply) throws IOException {
        boolean asksForReadiness = request.parameters().containsKey("ready");
        ClusterStatus status = source.status();
        String state = status.node(node).map(own -> own.status().state()).orElse("starting");
        Optional<Choice.Refused> unserved = Choice.ofHealth(request, node, status);
        if (unserved.isPresent()) {
            reply.json(unserved.get().code(), Json.of("error", unserved.get().reason()));
        } else if (asksForReadiness && !state.equals("live")) {
            reply.json(503, Json.of("error", "node is " + state));
        } else {
            reply.json(200, Json.of("node", node));
        }
    }

    private static void form(int code, Reply reply) throws IOException {
        reply.file(code, "text/html", "login.html");
    }

    private void logIn(Request request, Reply reply) throws IOException {
        ClusterStatus status = source.status();
        Optional<String> cookie = source.logins()
                .logIn(request.parameter("username"), request.parameter("password"), status);
        if (cookie.isEmpty()) {
            reply.text(
                    401,
                    "no virtual cluster knows this user and password; " + LOGIN + " asks again");
            return;
        }
        reply.header(
                "Set-Cookie",
                source.cookie() + "=" + cookie.get() + "; HttpOnly; SameSite=Strict; Path=/");
        boolean isOperator = source.logins()
                .visitor(cookie.get(), status)
                .filter(Visitor::isOperator)
                .isPresent();
        reply.redirect(isOperator ? "/?view=overview" : "/");
    }

    // ------------------------------------------------------------------ for those who logged in

    private Optional<Visitor> visitor(Request request) {
        return source.logins().visitor(request.cookie(source.cookie()), source.status());
    }

    private void guarded(Request request, Reply reply) throws IOException, InterruptedException {
        Optional<Visitor> visitor = visitor(request);
        if (visitor.isPresent()) {
            Choice choice = Choice.of(request, visitor.get(), source.status());
            if (choice instanceof Choice.Shown shown) {
                show(request, reply, shown);
            } else {
                refuse(request, reply, visitor.get(), (Choice.Refused) choice);
            }
        } else if (request.path().equals("/")) {
            form(401, reply);
        } else {
            reply.text(401, "log in first, at " + LOGIN);
        }
    }

    private void show(Request request, Reply reply, Choice.Shown shown)
            throws IOException, InterruptedException {
        if (shown.isAnother()) {
            reply.forget(source.cookie());
            reply.forget(Choice.COOKIE);
        }
        String path = request.path();
        if (path.equals("/")) {
            console(200, reply);
        } else if (path.equals("/api/v1/cluster")) {
            reply.json(200, Json.of(source.status().seenBy(shown.view()), shown.view()));
        } else if (path.equals("/api/v1/events")) {
            follow(request, reply, shown.view());
        } else {
            reply.text(404, "there is no " + path);
        }
    }

    /** The console comes all the same: it tells why, and leads to the pages there are. */
    private static void refuse(
            Request request, Reply reply, Visitor visitor, Choice.Refused refused)
            throws IOException {
        if (request.path().equals("/")) {
            console(refused.code(), reply);
        } else {
            reply.json(refused.code(), Json.of(refused, visitor));
        }
    }

    private static void console(int code, Reply reply) throws IOException {
        reply.file(code, "text/html", "index.html");
    }

    /**
     * Only a page of this port may send lines: others cannot send this type of content without
     * being asked for their origin first. Lines do what an operator may do.
     */
    private void type(Request request, HttpExchange exchange, Reply reply) throws IOException {
        boolean isOwnPage = request.isPost()
                && request.header("Content-Type").startsWith("application/vnd.biplane.line");
        if (visitor(request).isEmpty()) {
            reply.text(401, "log in first, at " + LOGIN);
        } else if (!isOwnPage) {
            reply.text(405, "POST a line as application/vnd.biplane.line");
        } else if (visitor(request).filter(Visitor::isOperator).isEmpty()) {
            reply.text(403, "the prompt is for administrators of system");
        } else {
            byte[] line = exchange.getRequestBody().readNBytes(LINE_BYTES_MAX + 1);
            if (line.length > LINE_BYTES_MAX) {
                reply.text(413, "a line has " + LINE_BYTES_MAX + " bytes at most; nothing was run");
                return;
            }
            long number = source.type(new String(line, StandardCharsets.UTF_8).strip());
            reply.json(202, Json.of("line", String.valueOf(number)));
        }
    }

    private void follow(Request request, Reply reply, View view)
            throws IOException, InterruptedException {
        if (!FOLLOWERS.tryAcquire()) {
            reply.text(503, "too many pages follow events");
            return;
        }
        try {
            String seen = request.header("Last-Event-ID");
            follow(
                    request,
                    reply.stream("text/event-stream"),
                    view,
                    seen.matches("\\d{1,18}")
                            ? Long.parseLong(seen)
                            : source.feed().lastNumber() - EARLIER);
        } finally {
            FOLLOWERS.release();
        }
    }

    /**
     * Until the page is closed, which the next word to it tells, or its owner may see more or less
     * than before: then it asks again.
     */
    private void follow(Request request, OutputStream page, View view, long seen)
            throws IOException, InterruptedException {
        long last = seen;
        while (visitor(request).equals(Optional.of(view.visitor()))) {
            List<Event> events = source.feed().after(last, BEAT_MILLIS);
            StringBuilder text = new StringBuilder(":\n\n");
            for (Event event : events) {
                if (event.isFor(view)) {
                    text.append("id: " + event.number() + "\ndata: " + event.json() + "\n\n");
                }
                last = event.number();
            }
            page.write(text.toString().getBytes(StandardCharsets.UTF_8));
            page.flush();
        }
    }
}
