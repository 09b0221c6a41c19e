package dev.kaptan.client.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.client.serviceaccount.ServiceAccountClients;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Client;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.dsl.Nameable;
import io.fabric8.kubernetes.client.http.Interceptor;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

@Timeout(120)
class NameValidatingClientTest {

    private final List<String> requested = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private KubernetesClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    requested.add(exchange.getRequestURI().toString());
                    exchange.sendResponseHeaders(404, -1);
                    exchange.close();
                });
        server.start();
        var address = "http://127.0.0.1:" + server.getAddress().getPort();
        client =
                KubernetesClientFactory.open(
                        new Credentials.Explicit(address, null, null, null, "t"), "test");
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a/log",
                "a/b/c",
                "../b",
                "..",
                ".",
                "a%2Flog",
                "a?watch=1",
                "a#b",
                "a;b",
                "a b"
            })
    void noClientSendsANameThatIsNotAValidPathSegment(String name) {
        try (var accounts =
                        ServiceAccountClients.open(client, "kube-system", InstantSource.system());
                var anonymous =
                        KubernetesClientFactory.withoutCredentials(client, new Interceptor() {})) {
            for (var each : List.of(client, anonymous, accounts.of("controller"))) {
                var map =
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .build();
                List<ThrowingCallable> calls =
                        List.of(
                                () -> each.secrets().inNamespace("a").withName(name).get(),
                                () -> each.pods().inNamespace(name).list(),
                                () -> each.pods().inNamespace("a").withName(name).getLog(),
                                () -> each.resource(new ConfigMap()).inNamespace(name).create(),
                                () ->
                                        each.adapt(NamespacedKubernetesClient.class)
                                                .inNamespace("a")
                                                .secrets()
                                                .withName(name)
                                                .get(),
                                () -> each.nodes().withName(name).delete(),
                                () -> each.storage().v1().csiDrivers().withName(name).get(),
                                () ->
                                        each.resources(ConfigMap.class)
                                                .inNamespace("a")
                                                .withName(name)
                                                .get(),
                                () -> each.resource(map).inNamespace("a").update(),
                                () -> each.configMaps().inNamespace("a").resource(map).delete(),
                                () -> each.getApiResources("apps/" + name));
                for (var call : calls) {
                    assertThatThrownBy(call)
                            .isInstanceOf(InvalidNameException.class)
                            .hasMessageStartingWith("invalid resource name");
                }
            }
        }
        assertThat(requested).isEmpty();
    }

    @Test
    void validNamesAreSentAsTheyAre() {
        assertThat(client.rbac().clusterRoles().withName("system:a.b_c@d").get()).isNull();
        assertThat(requested)
                .containsExactly("/apis/rbac.authorization.k8s.io/v1/clusterroles/system:a.b_c@d");
    }

    @Test
    void assembledPathsEscapeWhatClientGoEscapes() {
        assertThat(PathSegments.encode("a b?c#d+e")).isEqualTo("a%20b%3Fc%23d%2Be");
        for (var name : List.of("", ".", "..", "a/b", "a%b", "a".repeat(1025))) {
            assertThatThrownBy(() -> PathSegments.encode(name))
                    .isInstanceOf(InvalidNameException.class);
        }
    }

    /** Also fails if a fabric8 release has an interface that cannot be proxied. */
    @Test
    void everyResourceOfTheDslValidatesNames() throws Exception {
        assertThat(resourcesOf(client, KubernetesClient.class)).isGreaterThan(80);
    }

    private static int resourcesOf(Object group, Class<?> type) throws Exception {
        int count = 0;
        for (Method method : type.getMethods()) {
            Class<?> result = method.getReturnType();
            if (method.getParameterCount() > 0 || Modifier.isStatic(method.getModifiers())) {
                continue;
            }
            if (Nameable.class.isAssignableFrom(result)) {
                var resource = (Nameable<?>) method.invoke(group);
                assertThatThrownBy(() -> resource.withName("a/b"), "%s", method)
                        .isInstanceOf(InvalidNameException.class);
                count++;
            } else if (Client.class.isAssignableFrom(result) && result != type) {
                count += resourcesOf(method.invoke(group), result);
            }
        }
        return count;
    }
}
