package io.biplane.spring;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.http.HttpServletResponse;

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.FileSystemResourceLoader;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockServletContext;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.test.web.servlet.setup.DefaultMockMvcBuilder;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.ConfigurableWebApplicationContext;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.EventListener;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The servlet context of a {@code RANDOM_PORT} test. Spring Boot starts no server for a context
 * that already has one, and registers its filters here as it would in a WAR.
 */
final class NoWebServer extends MockServletContext {
    private static final String MANAGEMENT_PORT = "management.server.port";

    private final ConfigurableWebApplicationContext context;
    private final List<Consumer<DefaultMockMvcBuilder>> filters = new ArrayList<>();

    private NoWebServer(ConfigurableWebApplicationContext context) {
        super("src/main/webapp", new FileSystemResourceLoader());
        this.context = context;
        setContextPath(context.getEnvironment().getProperty("server.servlet.context-path", ""));
    }

    static void install(ConfigurableApplicationContext context) {
        NoWebServer server = new NoWebServer((ConfigurableWebApplicationContext) context);
        server.context.setServletContext(server);
        context.getBeanFactory().addBeanPostProcessor(new TestClients(server));
        // On a port of its own, the actuator would start a real server.
        if (context.getEnvironment().getProperty(MANAGEMENT_PORT, Integer.class, -1) >= 0) {
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource(
                            MANAGEMENT_PORT, Map.of(MANAGEMENT_PORT, 8080, "server.port", 8080)));
        }
    }

    /** Requests pass the application's filters, and an exception becomes status 500. */
    MockMvc mockMvc() {
        DefaultMockMvcBuilder builder = MockMvcBuilders.webAppContextSetup(context)
                .defaultRequest(MockMvcRequestBuilders.get("/").contextPath(getContextPath()))
                .addFilter((request, response, chain) -> {
                    if (request.getDispatcherType() == DispatcherType.REQUEST) {
                        Multipart.parse((MockHttpServletRequest) request);
                    }
                    try {
                        chain.doFilter(request, response);
                    } catch (ServletException | RuntimeException failed) {
                        if (failed.getCause() instanceof Error error) {
                            throw error;
                        }
                        LogFactory.getLog(NoWebServer.class).error("The request failed", failed);
                        ((HttpServletResponse) response)
                                .setStatus(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
                    }
                });
        filters.forEach(filter -> filter.accept(builder));
        // A server dispatches again when a controller's Callable or future has its result.
        AtomicReference<MockMvc> mvc = new AtomicReference<>();
        builder.alwaysDo(result -> {
            if (result.getRequest().isAsyncStarted()) {
                Objects.requireNonNull(mvc.get())
                        .perform(MockMvcRequestBuilders.asyncDispatch(result));
            }
        });
        mvc.set(builder.build());
        return Objects.requireNonNull(mvc.get());
    }

    @Override
    public FilterRegistration.Dynamic addFilter(String name, Filter filter) {
        return registration(
                FilterRegistration.Dynamic.class,
                patterns -> filters.add(builder -> builder.addFilter(filter, patterns)));
    }

    @Override
    public ServletRegistration.Dynamic addServlet(String name, Servlet servlet) {
        return registration(ServletRegistration.Dynamic.class, _ -> {});
    }

    @Override
    public <T extends EventListener> void addListener(T listener) {}

    /** It accepts every setting, and reports a filter's URL patterns. */
    private static <T> T registration(Class<T> type, Consumer<String[]> patterns) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> note(method.getName(), arguments, patterns)));
    }

    private static @Nullable Object note(
            String method, Object[] arguments, Consumer<String[]> patterns) {
        if (method.equals("addMappingForUrlPatterns")) {
            patterns.accept((String[]) arguments[2]);
        }
        return null;
    }
}
