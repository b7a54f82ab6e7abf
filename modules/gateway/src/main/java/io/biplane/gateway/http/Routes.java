package io.biplane.gateway.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;

import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.metrics.Exposition;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Answers requests at one HTTP port.
 *
 * <pre>
 *   /health                200; with ?ready=1 503 while the node takes no clients; with
 *                          ?cluster=…&amp;nofallback=true 503 while it has no server of that one
 *   /_status/vars          metrics of the virtual cluster in ?cluster=…, or of the default one
 *   /metrics               the same, with static labels
 *   /login                 a form; POST username and password: lets in, and leads to the console
 *   /demologin             ?username=…&amp;password=…: the same by an address
 *   /logout                the login is over
 *   /web/…                 the console's files
 *   /                      the console, or the form that leads back to this address
 *   /api/v1/cluster        the state of a page: {@link PageState}
 *   /api/v1/console        POST: a line for the prompt; its answer is in a later state
 *   /api/v1/prompt         POST: the same, and waits for the answer: {@link AwaitedLines}
 * </pre>
 *
 * <p>The first three need no login, as in the modelled system, and are served by nodes only. A node
 * that is {@linkplain SilentNodes silent} answers nothing.
 */
final class Routes implements HttpHandler {
    /** A line at the console is no longer than that. */
    private static final int LINE_BYTES_MAX = 64 * 1024;

    private static final String LOGIN = "/login";

    private static final List<String> OF_NODES = List.of("/health", "/_status/vars", "/metrics");

    /** Names that no stranger can have lead here. */
    private static final Pattern OWN_HOST =
            Pattern.compile("|(.*\\.)?localhost|[\\d.]+|\\[.*]", Pattern.CASE_INSENSITIVE);

    private final Optional<String> node;
    private final Backend backend;
    private final Site site;

    /** The name that it listens under, if nobody logs in and only this machine can reach it. */
    private final Optional<String> privateName;

    /**
     * @param node whose port it is; empty for the console's own
     * @param address where it listens
     */
    Routes(Optional<String> node, Backend backend, Site site, InetSocketAddress address) {
        boolean isPrivate =
                address.getAddress().isLoopbackAddress() && !site.logins().isSecure();
        this.privateName = isPrivate ? Optional.of(address.getHostString()) : Optional.empty();
        this.node = node;
        this.backend = backend;
        this.site = site;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (node.isPresent() && !site.silent().awaitAnswering(node.get())) {
                return;
            }
            Reply reply = new Reply(exchange);
            reply.header("Cache-Control", "no-store");
            reply.header("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'");
            Request request = Request.of(exchange);
            WebConsole.Action action = backend.actions().get(request.path());
            if (isForeign(request)) {
                reply.text(
                        403,
                        "without logins this port answers to localhost and to addresses alone");
            } else if (action != null) {
                perform(action, request, exchange, reply);
            } else if (List.of(LOGIN, "/").contains(request.path()) && request.isPost()) {
                logIn(Request.form(exchange), exchange.getRequestURI().getRawQuery(), reply);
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
        if (OF_NODES.contains(path)) {
            monitor(request, reply);
        } else if (path.equals("/demologin")) {
            logIn(request, null, reply);
        } else if (path.equals("/logout")) {
            site.logins().logOut(request.cookie(site.cookie()));
            reply.forget(site.cookie());
            reply.redirect(LOGIN);
        } else if (path.equals(LOGIN)) {
            form(200, "", reply);
        } else if (path.startsWith("/web/")) {
            WebFiles.send(path.substring(1), reply);
        } else {
            guarded(request, reply);
        }
    }

    private void monitor(Request request, Reply reply) throws IOException {
        if (node.isEmpty()) {
            reply.text(
                    404,
                    "this port belongs to no node; " + request.path()
                            + " is at --http-port and above");
        } else if (request.path().equals("/health")) {
            health(node.get(), request, reply);
        } else {
            boolean hasStaticLabels = request.path().equals("/metrics");
            metrics(
                    node.get(),
                    request,
                    reply,
                    hasStaticLabels ? Exposition.STATIC_LABELS : Exposition.VARS);
        }
    }

    private void metrics(String own, Request request, Reply reply, Exposition exposition)
            throws IOException {
        ClusterStatus status = site.status();
        Optional<Choice.Refused> unserved = Choice.ofHealth(request, own, status);
        if (unserved.isPresent()) {
            reply.text(unserved.get().code(), unserved.get().reason());
            return;
        }
        String target = Choice.ofMetrics(request, status);
        reply.send(
                200,
                Exposition.CONTENT_TYPE,
                site.metrics(own)
                        .map(all -> exposition.text(all.seenBy(target)))
                        .orElse(""));
    }

    private void health(String own, Request request, Reply reply) throws IOException {
        boolean asksForReadiness = request.parameters().containsKey("ready");
        ClusterStatus status = site.status();
        String state = status.node(own).map(NodeStatus::state).orElse("starting");
        Optional<Choice.Refused> unserved = Choice.ofHealth(request, own, status);
        if (unserved.isPresent()) {
            reply.json(unserved.get().code(), Json.of("error", unserved.get().reason()));
        } else if (asksForReadiness && !state.equals("live")) {
            reply.json(503, Json.of("error", "node is " + state));
        } else {
            reply.json(200, Json.of("node", own));
        }
    }

    /** @param error a fixed text, which is not escaped */
    private static void form(int code, String error, Reply reply) throws IOException {
        reply.send(code, "text/html", WebFiles.page("login.html").replace("{error}", error));
    }

    /** @param query of the address that had the form, which the user returns to; may be null */
    private void logIn(Request request, String query, Reply reply) throws IOException {
        Optional<String> cookie = site.logins()
                .logIn(request.parameter("username"), request.parameter("password"), site.status());
        if (cookie.isEmpty()) {
            form(401, "No running virtual cluster has this user with this password.", reply);
            return;
        }
        reply.header(
                "Set-Cookie",
                site.cookie() + "=" + cookie.get() + "; HttpOnly; SameSite=Strict; Path=/");
        reply.redirect(query == null ? "/" : "/?" + query);
    }

    // ------------------------------------------------------------------ for those who logged in

    private void guarded(Request request, Reply reply) throws IOException, InterruptedException {
        Optional<Visitor> visitor = site.visitor(request);
        if (request.path().equals("/")) {
            if (visitor.isPresent()) {
                reply.send(200, "text/html", WebFiles.page("index.html"));
            } else {
                form(401, "", reply);
            }
        } else if (visitor.isEmpty()) {
            reply.text(401, "log in first, at " + LOGIN);
        } else if (request.path().equals("/api/v1/cluster")) {
            new PageState(backend, site, visitor.get(), request, reply).send();
        } else {
            reply.text(404, "there is no " + request.path());
        }
    }

    /**
     * Only a page of this port may send lines: others cannot send this type of content without
     * being asked for their origin first. Lines do what an operator may do.
     */
    private void perform(
            WebConsole.Action action, Request request, HttpExchange exchange, Reply reply)
            throws IOException, InterruptedException {
        Optional<Visitor> visitor = site.visitor(request);
        boolean isOwnPage = request.isPost()
                && request.header("Content-Type").startsWith("application/vnd.biplane.line");
        if (visitor.isEmpty()) {
            reply.text(401, "log in first, at " + LOGIN);
        } else if (!isOwnPage) {
            reply.text(405, "POST a line as application/vnd.biplane.line");
        } else if (!visitor.get().isOperator()) {
            reply.text(403, "the prompt is for administrators of system");
        } else {
            byte[] line = exchange.getRequestBody().readNBytes(LINE_BYTES_MAX + 1);
            if (line.length > LINE_BYTES_MAX) {
                reply.text(413, "a line has " + LINE_BYTES_MAX + " bytes at most; nothing was run");
                return;
            }
            try {
                reply.json(202, Json.of(action.perform(new String(line, StandardCharsets.UTF_8))));
            } catch (IllegalArgumentException refused) {
                reply.text(400, refused.getMessage());
            }
        }
    }
}
