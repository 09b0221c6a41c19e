package dev.kaptan.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tests the watches with the identity of a node, which may watch only what its Pods use. */
@Timeout(120)
class InformerConfigMapAndSecretWatcherTest {
    private final TestApiServer api = new TestApiServer();
    private final KubernetesClient node = asNode();
    private final InformerConfigMapAndSecretWatcher watcher =
            new InformerConfigMapAndSecretWatcher(node);
    private final Set<String> woken = ConcurrentHashMap.newKeySet();

    private KubernetesClient asNode() {
        var client =
                KubernetesClientFactory.open(
                        new Credentials.Explicit(api.url(), null, null, null, null), "kubelet");
        client.getConfiguration().setImpersonateUsername("system:node:one");
        client.getConfiguration().setImpersonateGroups("system:nodes");
        return client;
    }

    @BeforeEach
    void createPod() {
        watcher.onChange(woken::add);
        api.create(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: p}
                spec:
                  nodeName: one
                  containers: [{name: c, image: i}]
                  volumes:
                  - {name: a, configMap: {name: settings}}
                  - {name: b, secret: {secretName: key, optional: true}}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: settings}
                data: {k: first}
                """);
    }

    @AfterEach
    void close() {
        watcher.close();
        node.close();
        api.close();
    }

    private String value(String podUid) {
        return watcher.watchFor(podUid).configMap("default", "settings").getData().get("k");
    }

    private void set(String value) {
        api.merge(
                api.client.configMaps().inNamespace("default").withName("settings"),
                "{\"data\":{\"k\":\"%s\"}}".formatted(value));
    }

    @Test
    void podsShareOneWatchThatWakesThemAndServesTheirReads() {
        assertThat(List.of(value("a"), value("b"))).containsOnly("first");
        Polling.await("the initial list").until(() -> woken.contains("a"));
        woken.clear();
        set("second");
        Polling.await("both Pods are woken")
                .until(() -> woken.size() == 2 && value("a").equals("second"));

        long before = api.requests();
        assertThat(List.of(value("a"), value("b"), value("c"))).containsOnly("second");
        assertThat(api.requests()).isEqualTo(before);
    }

    @Test
    void reportsTheCreationAndDeletionOfAnOptionalSecret() {
        var source = watcher.watchFor("a");
        assertThat(source.secret("default", "key")).isNull();
        var secret =
                api.create(
                        new SecretBuilder()
                                .withNewMetadata()
                                .withNamespace("default")
                                .withName("key")
                                .endMetadata()
                                .build());
        Polling.await("the creation").until(() -> woken.remove("a"));
        assertThat(source.secret("default", "key")).isNotNull();
        api.client.resource(secret).delete();
        Polling.await("the deletion").until(() -> woken.remove("a"));
        assertThat(source.secret("default", "key")).isNull();
    }

    @Test
    void aWatchEndsWithItsLastPod() {
        value("a");
        value("b");
        Polling.await("the initial list").until(() -> woken.contains("a"));
        watcher.release("a");
        woken.clear();
        set("second");
        Polling.await("the other Pod is woken").until(() -> woken.contains("b"));
        assertThat(woken).containsExactly("b");

        watcher.release("b");
        long before = api.requests();
        assertThat(value("c")).isEqualTo("second");
        assertThat(api.requests()).as("a new list").isGreaterThan(before);
    }

    @Test
    void aForbiddenObjectIsAnErrorAndNotAMissingOne() {
        assertThatThrownBy(() -> watcher.watchFor("a").secret("default", "foreign"))
                .hasMessageContaining("no relationship");
    }
}
