package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.client.cache.InformerCaches;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.client.serviceaccount.ServiceAccountClients;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.Interceptor;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** What components rely on, over HTTPS and in-process, against one gateway. */
@Timeout(300)
class TransportContractTest {

    enum Transport {
        HTTPS,
        IN_PROCESS
    }

    private static final String NAMESPACE = "default";

    @TempDir static Path directory;
    private static InProcessCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(
                new DataDirectoryLayout(directory).auditPolicy(),
                "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
        cluster = InProcessCluster.apiServer(directory);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Nested
    class HandlerChainOverHttps extends HandlerChainContract.OverHttp {

        @Override
        KubernetesClient connect() {
            return open(Transport.HTTPS, "kubeconfig");
        }
    }

    @Nested
    class HandlerChainInProcess extends HandlerChainContract {

        @Override
        KubernetesClient connect() {
            return open(Transport.IN_PROCESS, "kubeconfig");
        }
    }

    /**
     * An in-process caller serves its own request, so the server must enforce the caller's timeout.
     */
    @Test
    void anInProcessCallerIsReleasedAtItsTimeout() {
        try (var admin = open(Transport.IN_PROCESS, "kubeconfig")) {
            var http = admin.getHttpClient();
            var slow =
                    http.newHttpRequestBuilder()
                            .uri(
                                    admin.getMasterUrl()
                                            + "api/v1/pods?resourceVersion=999999999&resourceVersionMatch=NotOlderThan")
                            .timeout(50, TimeUnit.MILLISECONDS)
                            .build();

            assertThat(http.sendAsync(slow, String.class).join().body())
                    .contains("allotted timeout");
            assertThat(Thread.interrupted()).isFalse();
        }
    }

    private static KubernetesClient open(Transport transport, String kubeconfig) {
        var components = cluster.scripted();
        return transport == Transport.IN_PROCESS
                ? components.preset.open(kubeconfig, "contract", new Interceptor() {})
                : KubernetesClientFactory.open(
                        new Credentials.Kubeconfig(
                                components.settings.pki().kubeconfig(kubeconfig)),
                        "contract",
                        new Interceptor() {});
    }

    private static String name(Transport transport, String suffix) {
        return transport.name().toLowerCase(Locale.ROOT).replace('_', '-') + "-" + suffix;
    }

    private static ConfigMap configMap(String name, String value) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName(name)
                .endMetadata()
                .addToData("key", value)
                .build();
    }

    private static String user(KubernetesClient client) {
        var review = client.raw("/apis/authentication.k8s.io/v1/selfsubjectreviews", "POST", "{}");
        return client.getKubernetesSerialization()
                .unmarshal(review, GenericKubernetesResource.class)
                .get("status", "userInfo", "username");
    }

    private static void assertFails(int code, String message, Runnable request) {
        assertThatThrownBy(request::run)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        KubernetesClientException.class,
                        failure -> assertThat(failure.getCode()).isEqualTo(code));
    }

    @ParameterizedTest
    @EnumSource
    void writesAndReadsSmallAndLargeObjects(Transport transport) {
        try (var admin = open(transport, "kubeconfig")) {
            var object = admin.resource(configMap(name(transport, "crud"), "ü"));
            var created = object.create();
            assertThat(created.getData()).containsEntry("key", "ü");
            assertThat(created.getMetadata().getManagedFields().getFirst().getManager())
                    .isEqualTo("contract");
            assertFails(409, "already exists", object::create);

            var large = "x".repeat(900_000);
            object.edit(found -> found.edit().addToData("key", large).build());
            assertThat(object.get().getData().get("key")).hasSameSizeAs(large);

            object.delete();
            assertThat(object.get()).isNull();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anUpdateFromACachedObjectKeepsTheOtherFieldManagers(Transport transport) {
        var name = name(transport, "managed");
        try (var admin = open(transport, "kubeconfig");
                var caches = new InformerCaches(admin);
                var informers = caches.informers(admin, SkippedObjectListener.toLog())) {
            admin.resource(configMap(name, "a")).fieldManager("first").serverSideApply();
            var cache = informers.of(ConfigMap.class).store();
            informers.start();
            var cached =
                    TestCluster.await(
                            "the ConfigMap", () -> cache.get(NAMESPACE, name), Objects::nonNull);

            var updated = admin.resource(cached.edit().addToData("other", "b").build()).update();

            assertThat(cached.getMetadata().getManagedFields()).isEmpty();
            assertThat(updated.getMetadata().getManagedFields())
                    .extracting(ManagedFieldsEntry::getManager)
                    .containsExactlyInAnyOrder("first", "contract");
        }
    }

    @ParameterizedTest
    @EnumSource
    void authorizesAdmitsAndAuditsEachClientUnderItsOwnIdentity(Transport transport)
            throws IOException {
        var name = name(transport, "other-node");
        try (var kubelet = open(transport, "kubelet-node-1.conf")) {
            assertThat(user(kubelet)).isEqualTo("system:node:node-1");
            assertFails(
                    403, "cannot list resource", () -> kubelet.secrets().inAnyNamespace().list());
            var node = new NodeBuilder().withNewMetadata().withName(name).endMetadata().build();
            assertFails(
                    403, "is not allowed to modify node", () -> kubelet.resource(node).create());
        }
        assertThat(Files.readAllLines(new DataDirectoryLayout(directory).auditLog()))
                .anySatisfy(event ->
                        assertThat(event)
                                .contains(
                                        name,
                                        "system:node:node-1",
                                        "ResponseComplete",
                                        "\"code\":403"));
    }

    @ParameterizedTest
    @EnumSource
    void controllersAuthenticateWithTokensAndReplaceRevokedOnes(Transport transport) {
        var account = name(transport, "controller");
        try (var manager = open(transport, "controller-manager.conf");
                var admin = open(transport, "kubeconfig");
                var accounts =
                        ServiceAccountClients.open(
                                manager, "kube-system", InstantSource.system())) {
            var controller = accounts.of(account);
            assertThat(user(controller)).isEqualTo("system:serviceaccount:kube-system:" + account);
            assertFails(403, account, () -> controller.nodes().list());

            var stored = admin.serviceAccounts().inNamespace("kube-system").withName(account);
            stored.delete();
            TestCluster.await(
                    "a new ServiceAccount",
                    () -> user(controller).endsWith(account) ? stored.get() : null,
                    Objects::nonNull);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWatchThatIsNotReadDelaysNeitherWritesNorOtherWatches(Transport transport)
            throws Exception {
        var name = name(transport, "watched");
        try (var admin = open(transport, "kubeconfig");
                var informers = new SharedInformers(admin, SkippedObjectListener.toLog())) {
            var http = admin.getHttpClient();
            var watch =
                    http.newHttpRequestBuilder()
                            .uri(admin.getMasterUrl() + "api/v1/configmaps?watch=true")
                            .forStreaming()
                            .build();
            try (var unread = http.sendAsync(watch, InputStream.class).get().body()) {
                var cache = informers.of(ConfigMap.class).store();
                informers.start();
                for (int i = 0; i < 8; i++) {
                    admin.resource(configMap(name + i, "x".repeat(200_000))).create();
                }
                TestCluster.await(
                        "the last ConfigMap",
                        () -> cache.get(NAMESPACE, name + 7),
                        Objects::nonNull);
                assertThat(unread.read()).isEqualTo('{');
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void closingAWatchEndsItInTheServer(Transport transport) throws Exception {
        var resource = transport == Transport.HTTPS ? "podtemplates" : "limitranges";
        try (var admin = open(transport, "kubeconfig")) {
            var http = admin.getHttpClient();
            var watch =
                    http.newHttpRequestBuilder()
                            .uri(admin.getMasterUrl() + "api/v1/" + resource + "?watch=true")
                            .forStreaming()
                            .build();
            var gauge = "apiserver_longrunning_requests\\{.*resource=\"" + resource + "\".*";
            Supplier<Double> open =
                    () ->
                            admin.raw("/metrics")
                                    .lines()
                                    .filter(line -> line.matches(gauge))
                                    .mapToDouble(line ->
                                            Double.parseDouble(
                                                    line.substring(line.lastIndexOf(' '))))
                                    .sum();
            try (var _ = http.sendAsync(watch, InputStream.class).get().body()) {
                assertThat(open.get()).isEqualTo(1);
            }
            TestCluster.await("the end of the watch", open, count -> count == 0);
        }
    }

    /** The work queues back off per key, so a client must not hold a worker while it retries. */
    @ParameterizedTest
    @EnumSource
    @Timeout(20)
    void aServerErrorIsNotRetried(Transport transport) {
        try (var admin = open(transport, "kubeconfig")) {
            var object = configMap(name(transport, "error"), "value");
            object.setAdditionalProperty("unknown", 1);

            assertFails(500, "field not declared", () -> admin.resource(object).serverSideApply());
        }
    }
}
