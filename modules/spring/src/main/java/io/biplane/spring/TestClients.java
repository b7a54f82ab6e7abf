package io.biplane.spring;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.test.web.client.MockMvcClientHttpRequestFactory;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.servlet.client.MockMvcHttpConnector;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.web.client.RestTemplate;

import java.util.Objects;
import java.util.function.Supplier;

/**
 * Binds the HTTP clients that Spring Boot gives to a test to {@code MockMvc}. They are found by
 * name, since an application has only some of their classes.
 */
record TestClients(NoWebServer server) implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!bean.getClass().getName().startsWith("org.springframework.")) {
            return bean;
        }
        return switch (bean.getClass().getSimpleName()) {
            case "TestRestTemplate" -> bindTemplate(bean);
            case "DefaultRestTestClient" ->
                RestTestClient.bindTo(server.mockMvc()).baseUrl(baseUrl()).build();
            case "DefaultWebTestClient" -> Reactive.bind(this, bean);
            default -> bean;
        };
    }

    private String baseUrl() {
        return "http://localhost" + server.getContextPath();
    }

    /** The class is in another package in Spring Boot 3.5 than in 4. */
    @SuppressWarnings({"deprecation", "removal"})
    private Object bindTemplate(Object client) {
        ClientHttpRequestFactory factory = new MockMvcClientHttpRequestFactory(server.mockMvc());
        RestTemplate template = ReflectionTestUtils.invokeMethod(client, "getRestTemplate");
        Objects.requireNonNull(template).setRequestFactory(factory);
        // withBasicAuth builds another client from this.
        Object builder = Objects.requireNonNull(ReflectionTestUtils.getField(client, "builder"));
        Supplier<ClientHttpRequestFactory> factories = () -> factory;
        Object bound = ReflectionTestUtils.invokeMethod(builder, "requestFactory", factories);
        ReflectionTestUtils.setField(client, "builder", bound);
        return client;
    }

    /** Loaded only if the application has WebFlux's client. */
    private static final class Reactive {
        static Object bind(TestClients clients, Object client) {
            return ((WebTestClient) client)
                    .mutate()
                    .clientConnector(new MockMvcHttpConnector(clients.server.mockMvc()))
                    .baseUrl(clients.baseUrl())
                    .build();
        }
    }
}
