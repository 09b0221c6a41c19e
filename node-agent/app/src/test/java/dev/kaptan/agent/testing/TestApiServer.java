package dev.kaptan.agent.testing;

import dev.kaptan.api.http.LoopbackServer;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.EditReplacePatchable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;

/** The real API server running in this process, with an administrator client. */
public final class TestApiServer implements AutoCloseable {
    public final LoopbackServer server = new LoopbackServer(Clock.systemUTC());
    public final KubernetesClient client =
            KubernetesClientFactory.open(
                    new Credentials.Explicit(server.url(), null, null, null, null), "test");

    /** Creates the objects of a manifest. */
    public void create(String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .inNamespace("default")
                .create();
    }

    /** Creates an object; the API server drops its status, as usual. */
    public <T extends HasMetadata> T create(T object) {
        return client.resource(object).create();
    }

    /** Stores a Service that the API would reject, as an older server may have left it. */
    public void storeUnchecked(Service service) {
        var meta = service.getMetadata();
        meta.setUid(meta.getName());
        meta.setCreationTimestamp("2026-01-01T00:00:00Z");
        server.store()
                .put(
                        "/registry/services/specs/default/" + meta.getName(),
                        Serialization.asJson(service).getBytes(StandardCharsets.UTF_8),
                        0);
    }

    /** Writes the status of an object that exists. */
    public <T extends HasMetadata> T updateStatus(T object) {
        return client.resource(object).updateStatus();
    }

    /** Returns the Node of {@link AgentUnderTest} once it is registered. */
    public @Nullable Node node() {
        return client.nodes().withName(AgentUnderTest.NODE).get();
    }

    public @Nullable Pod pod(String name) {
        return pods(name).get();
    }

    public PodResource pods(String name) {
        return client.pods().inNamespace("default").withName(name);
    }

    /** Patches an object, regardless of concurrent writes by the agent. */
    public void merge(EditReplacePatchable<?> object, String json) {
        object.patch(PatchContext.of(PatchType.STRATEGIC_MERGE), json);
    }

    /** Returns the messages of the events with the given reason. */
    public List<String> messages(String reason) {
        return client.v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> reason.equals(event.getReason()))
                .map(Event::getMessage)
                .toList();
    }

    /** Deletes a Pod gracefully, so that the agent terminates it first. */
    public void delete(String pod) {
        pods(pod).withGracePeriod(1).delete();
    }

    /** Deletes a Pod object immediately. */
    public void forceDelete(String pod) {
        pods(pod).withGracePeriod(0).delete();
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
