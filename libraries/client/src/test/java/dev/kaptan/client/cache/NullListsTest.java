package dev.kaptan.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;

import org.junit.jupiter.api.Test;

/** Tests decoding of the null that Go servers write for empty lists. */
class NullListsTest {
    private static final String SLICE =
            "{\"metadata\": {\"name\": \"s\"}, \"endpoints\": null, \"ports\": null}";

    @Test
    void informersReadNullListsAsEmpty() {
        var slice = InformerJsonMapper.MAPPER.readValue(SLICE, EndpointSlice.class);
        assertThat(slice.getPorts()).isEmpty();
        assertThat(slice.getEndpoints()).isEmpty();
    }

    @Test
    void clientsReadNullListsAsEmpty() {
        var server = new Credentials.Explicit("http://127.0.0.1:1", null, null, null, null);
        try (var client = KubernetesClientFactory.open(server, "test")) {
            var json = client.getKubernetesSerialization();
            assertThat(json.unmarshal(SLICE, EndpointSlice.class).getPorts()).isEmpty();
            assertThat(json.unmarshal("{\"items\": null}", PodList.class).getItems()).isEmpty();
        }
    }
}
