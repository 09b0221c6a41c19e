package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

class ExternalNameSelectorTest {

    private static final ObjectKey EXTERNAL = new ObjectKey("a", "external");

    private final Map<ObjectKey, Service> services =
            new HashMap<>(Map.of(new ObjectKey("b", "web"), service("{}")));

    private static Service service(String spec) {
        return Serialization.unmarshal("spec: " + spec, Service.class);
    }

    /** The stand-in for the Pods' selector names the Service that it was asked for. */
    private String choose(boolean enabled, ServiceBackend backend) {
        var selector =
                new ExternalNameSelector(
                        (asked, tried) ->
                                new BackendEndpoint("Pod of " + asked.service(), asked.number()),
                        services::get,
                        () -> enabled);
        var endpoint = selector.choose(backend, List.of());
        return endpoint == null
                ? "none"
                : endpoint.address() + " " + endpoint.port() + " " + endpoint.protocol();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    shop.example.           | []                                                  |     | shop.example 80 HTTP
                    shop.example            | [{port: 80, targetPort: 443, appProtocol: https}]   |     | shop.example 443 HTTPS
                    shop.example            | [{name: rpc, port: 90, appProtocol: grpc}]          | rpc | shop.example 90 H2C
                    shop.example            | []                                                  | rpc | none
                    web.b.svc.cluster.local | [{port: 80, targetPort: 81}]                        |     | Pod of b/web 81 HTTP
                    web.c.svc.cluster.local | []                                                  |     | Pod of c/web 80 HTTP
                    web.c.svc.example       | []                                                  |     | web.c.svc.example 80 HTTP
                    """)
    void aNameLeadsOutOfTheClusterOrToAnotherService(
            String name, String ports, String portName, String expected) {
        services.put(
                EXTERNAL,
                service(
                        "{type: ExternalName, externalName: %s, ports: %s}"
                                .formatted(name, ports)));
        var backend = new ServiceBackend(EXTERNAL, portName, portName == null ? 80 : 0);
        assertThat(choose(true, backend)).isEqualTo(expected);
        assertThat(choose(false, backend)).startsWith("Pod of a/external");
    }

    @ParameterizedTest
    @CsvSource({
        "auth.example, auth.example 80 HTTP",
        "203.0.113.9, 203.0.113.9 80 HTTP",
        "127.0.0.1, none",
        "169.254.169.254, none"
    })
    void anExternalServerIsNeverThisHostOrItsLink(String host, String expected) {
        services.put(EXTERNAL, service("{type: ExternalName, externalName: %s}".formatted(host)));

        assertThat(choose(true, new ServiceBackend(EXTERNAL, null, 80))).isEqualTo(expected);
        assertThat(choose(true, ServiceBackend.external(host, 80))).isEqualTo(expected);
        assertThat(choose(false, ServiceBackend.external(host, 80))).isEqualTo("none");
    }
}
