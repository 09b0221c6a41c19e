package dev.kaptan.standalone.run;

import dev.kaptan.client.manifest.ManifestException;
import dev.kaptan.client.manifest.ManifestObject;
import dev.kaptan.client.manifest.ManifestParser;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.ports.PortPublisher;
import dev.kaptan.standalone.run.status.StartupReport;

import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.StringNode;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs CNCF Distribution for {@code --local-registry}, and announces it as KEP-1755 describes. All
 * nodes pull through one engine on the first node's network, so they find it on localhost.
 */
public record LocalRegistry(ClusterOptions options) {
    private static final String NAMESPACE = "kube-system";
    private static final String NAME = "local-registry";
    private static final String IMAGE = "registry:2";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Set<String> PULL_FAILURES = Set.of("ErrImagePull", "ImagePullBackOff");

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

    /**
     * Waits until the registry of a running cluster accepts images.
     *
     * @throws UserException as soon as a second Pod cannot pull its image. The first may have tried
     *     before the image was loaded
     */
    public static void awaitReady(KubernetesClient client) throws InterruptedException {
        var pods = client.pods().inNamespace(NAMESPACE).withLabel(OWNER_LABEL);
        var deadline = Deadline.in(TIMEOUT);
        boolean retried = false;
        while (!client.apps().deployments().inNamespace(NAMESPACE).withName(NAME).isReady()) {
            for (var pod : pods.list().getItems()) {
                var failure = pullFailure(pod);
                if (failure == null) {
                    continue;
                }
                if (retried) {
                    throw new UserException(
                            "the local registry needs the image %s, which kaptan image load can add: %s"
                                    .formatted(IMAGE, failure));
                }
                client.resource(pod).withGracePeriod(0).delete();
                retried = true;
            }
            if (!deadline.pause(POLL_INTERVAL)) {
                throw new UserException(
                        "the local registry is not ready: see kubectl -n %s describe pods"
                                .formatted(NAMESPACE));
            }
        }
    }

    private static @Nullable String pullFailure(Pod pod) {
        return pod.getStatus().getContainerStatuses().stream()
                .map(container -> container.getState().getWaiting())
                .filter(waiting -> waiting != null && PULL_FAILURES.contains(waiting.getReason()))
                .map(ContainerStateWaiting::getMessage)
                .findFirst()
                .orElse(null);
    }
}
