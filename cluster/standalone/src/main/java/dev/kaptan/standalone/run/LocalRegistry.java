package dev.kaptan.standalone.run;

import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestObject;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.ports.PortPublisher;
import dev.kaptan.standalone.run.status.StartupReport;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import tools.jackson.databind.node.StringNode;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs CNCF Distribution for {@code --local-registry}, and announces it as KEP-1755 describes. All
 * nodes pull through one engine on the first node's network, so they find it on localhost.
 */
public record LocalRegistry(ClusterOptions options) {
    private static final String NAMESPACE = "kube-system";
    private static final String NAME = "local-registry";
    private static final String IMAGE = "registry:2";

    private static final long REGISTRY_TIMEOUT_SECONDS = 180;

    private static final String OWNER_LABEL = "kaptan.dev/local-registry";
    private static final String MANIFESTS =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: local-registry, namespace: kube-system, labels: &labels {kaptan.dev/local-registry: "true"}}
            spec:
              strategy: {type: Recreate}
              selector: {matchLabels: *labels}
              template:
                metadata: {labels: *labels}
                spec:
                  nodeSelector: {kubernetes.io/hostname: "%1$s"}
                  tolerations: [{operator: Exists}]
                  hostNetwork: true
                  automountServiceAccountToken: false
                  enableServiceLinks: false
                  containers:
                  - name: registry
                    image: %2$s
                    env: [{name: REGISTRY_HTTP_ADDR, value: "%3$s:%4$s"}]
                    readinessProbe: {httpGet: {host: 127.0.0.1, port: %4$s, path: /}, periodSeconds: 2}
                    volumeMounts: [{name: images, mountPath: /var/lib/registry}]
                  volumes: [{name: images, hostPath: {path: %5$s, type: DirectoryOrCreate}}]
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: local-registry-hosting, namespace: kube-public, labels: {kaptan.dev/local-registry: "true"}}
            data:
              localRegistryHosting.v1: |
                host: "localhost:%4$s"
                hostFromContainerRuntime: "localhost:%4$s"
            """;

    /** Creates or removes the registry. */
    public void sync(KubernetesClient admin, StartupReport report) {
        var config = options.features().config();
        var port = config.get(ClusterSetting.LOCAL_REGISTRY);
        try {
            if (port == null) {
                remove(admin);
            } else {
                manifests(port).forEach(each -> each.apply(admin, NAMESPACE, "kaptan"));
            }
        } catch (KubernetesClientException | ManifestException e) {
            var problem = "cannot update the local registry: " + FailureMessage.of(e);
            if (port == null) {
                report.warn(problem);
            } else {
                report.reject(problem);
            }
        }
        if (config.isSet(ClusterSetting.REGISTRY_MIRROR)
                && options.engine() instanceof NodeEngine.Docker) {
            report.warn(
                    "Docker pulls the images, without --registry-mirror: use --engine container or"
                            + " embedded");
        }
    }

    private static void remove(KubernetesClient admin) {
        Stream.<HasMetadata>of(
                        admin.apps().deployments().inNamespace(NAMESPACE).withName(NAME).get(),
                        admin.configMaps()
                                .inNamespace("kube-public")
                                .withName("local-registry-hosting")
                                .get())
                .filter(each ->
                        each != null && each.getMetadata().getLabels().containsKey(OWNER_LABEL))
                .forEach(each -> admin.resource(each).delete());
    }

    /** The network of a cluster whose ports are published is its own. */
    private List<ManifestObject> manifests(String port) {
        var node = options.nodeNames().getFirst();
        var storage =
                new DataDirectoryLayout(options.dataDirectory())
                        .nodeDirectories()
                        .resolve(node)
                        .resolve("registry");
        return ManifestParser.parse(
                NAME,
                MANIFESTS.formatted(
                        node,
                        IMAGE,
                        PortPublisher.isNeeded() ? "0.0.0.0" : ClusterOptions.LOOPBACK,
                        port,
                        StringNode.valueOf(storage.toString())));
    }

    /** Waits until the registry of a running cluster accepts images. */
    public static void awaitReady(Path kubeconfig) {
        try (var client = ApiClientFactory.client(kubeconfig)) {
            client.apps()
                    .deployments()
                    .inNamespace(NAMESPACE)
                    .withName(NAME)
                    .waitUntilReady(REGISTRY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (KubernetesClientException e) {
            throw new UserException(
                    "the local registry is not ready: it needs the image %s; see kubectl -n %s describe pods"
                            .formatted(IMAGE, NAMESPACE),
                    e);
        }
    }
}
