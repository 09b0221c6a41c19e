package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cli.audit.PermissionUsage;
import dev.kaptan.cli.permissions.RbacSnapshot;
import dev.kaptan.cli.permissions.ResolvedBinding;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Tests the permissions that the cluster's components use while each of them has work to do. */
@Tag("integration")
class ComponentPermissionsTest {

    private static final String POLICY =
            """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules: [{level: Metadata}]
            """;
    private static final String PLUGINS_PROPERTY = "kaptan.gateway.enabled-admission-plugins";

    private static final String ACCOUNT = "system:serviceaccount:kube-system:";

    /** Objects for the controllers that ordinary workloads do not exercise. */
    private static final String EXTRA_OBJECTS =
            """
            apiVersion: v1
            kind: List
            items:
              - {apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: default}, spec: {hard: {pods: '50'}}}
              - {apiVersion: v1, kind: Service, metadata: {name: elsewhere, namespace: default}, spec: {ports: [{port: 80}]}}
              - apiVersion: v1
                kind: Endpoints
                metadata: {name: elsewhere, namespace: default}
                subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]
              - apiVersion: batch/v1
                kind: Job
                metadata: {name: brief, namespace: default}
                spec:
                  ttlSecondsAfterFinished: 0
                  template: {spec: {restartPolicy: Never, containers: [{name: c, image: 'busybox:1.36', args: [echo, done]}]}}
              - apiVersion: v1
                kind: Pod
                metadata: {name: scratch, namespace: default}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers: [{name: c, image: 'busybox:1.36', args: [sleep, '9999'], volumeMounts: [{name: v, mountPath: /v}]}]
                  volumes:
                  - name: v
                    ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}
            """;

    private static final List<String> COMPONENTS =
            List.of(
                    "system:kube-scheduler",
                    "system:kube-controller-manager",
                    "system:node:node-1",
                    ACCOUNT + "clusterrole-aggregation-controller",
                    ACCOUNT + "daemon-set-controller",
                    ACCOUNT + "deployment-controller",
                    ACCOUNT + "disruption-controller",
                    ACCOUNT + "endpoint-controller",
                    ACCOUNT + "endpointslice-controller",
                    ACCOUNT + "endpointslicemirroring-controller",
                    ACCOUNT + "ephemeral-volume-controller",
                    ACCOUNT + "generic-garbage-collector",
                    ACCOUNT + "horizontal-pod-autoscaler",
                    ACCOUNT + "job-controller",
                    ACCOUNT + "kaptan-dns-service-controller",
                    ACCOUNT + "kaptan-gateway-controller",
                    ACCOUNT + "kaptan-ingress-controller",
                    ACCOUNT + "kaptan-volume-provisioner",
                    ACCOUNT + "namespace-controller",
                    ACCOUNT + "node-controller",
                    ACCOUNT + "persistent-volume-binder",
                    ACCOUNT + "pvc-protection-controller",
                    ACCOUNT + "replicaset-controller",
                    ACCOUNT + "replication-controller",
                    ACCOUNT + "resourcequota-controller",
                    ACCOUNT + "root-ca-cert-publisher",
                    ACCOUNT + "service-account-controller",
                    ACCOUNT + "service-controller",
                    ACCOUNT + "statefulset-controller",
                    ACCOUNT + "ttl-after-finished-controller");

    /** Upstream's roles are kept identical to upstream, so only these are checked. */
    private static final Set<String> KAPTAN_ROLES =
            Set.of(
                    "system:controller:kaptan-dns-service-controller",
                    "system:controller:kaptan-ingress-controller");

    /** Enables the admission plugin that also checks permission to block an owner's deletion. */
    @Test
    void noComponentMakesAForbiddenRequest() throws Exception {
        Path directory = Files.createTempDirectory("kaptan-rights");
        Files.writeString(directory.resolve("audit-policy.yaml"), POLICY);
        System.setProperty(PLUGINS_PROPERTY, "OwnerReferencesPermissionEnforcement");
        try (var tenantCluster =
                        MultiTenantCluster.simulated(directory, (server, kubeconfig) -> {});
                var work = new BaselineWorkload(tenantCluster)) {
            addWork(tenantCluster.kubeconfig());
            work.runToCompletion("rights");

            Path log = directory.resolve("logs/audit.log");
            for (String component : COMPONENTS) {
                var permissions = awaitUse(component, log);
                assertThat(
                                permissions.forbidden().stream()
                                        .filter(each -> !isNamespaceTerminating(each)))
                        .as("what %s may not do", component)
                        .isEmpty();
            }
            awaitUse(directory, tenantCluster.kubeconfig());
        } finally {
            System.clearProperty(PLUGINS_PROPERTY);
        }
    }

    private static void addWork(Path kubeconfig) {
        var config = Config.fromKubeconfig(kubeconfig.toFile());
        try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
            client.load(new ByteArrayInputStream(EXTRA_OBJECTS.getBytes(UTF_8))).create();
        }
    }

    /** Waits for the first request of a component. */
    private static PermissionUsage awaitUse(String component, Path log) throws Exception {
        return Polling.await("a request by " + component)
                .until(() -> permissions(component, log), PermissionUsage::hasRequests);
    }

    /** The last permissions are used only once the objects are deleted. */
    private static void awaitUse(Path directory, Path kubeconfig) throws Exception {
        var config = Config.fromKubeconfig(kubeconfig.toFile());
        try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
            var own =
                    RbacSnapshot.read(client).all().stream()
                            .filter(resolvedBinding ->
                                    KAPTAN_ROLES.contains(resolvedBinding.role()))
                            .toList();
            assertThat(own).hasSameSizeAs(KAPTAN_ROLES);
            Path log = directory.resolve("logs/audit.log");
            Polling.await("a use of every permission")
                    .untilAsserted(() -> assertThat(unused(log, own)).isEmpty());
        }
    }

    /** Ignores Events, which every controller may write but few need to. */
    private static List<String> unused(Path log, List<ResolvedBinding> grants) throws IOException {
        var unused = new ArrayList<String>();
        for (String role : KAPTAN_ROLES) {
            var user = ACCOUNT + role.substring(role.lastIndexOf(':') + 1);
            unused.addAll(permissions(user, log).unused(grants));
        }
        return unused.stream().filter(each -> !each.contains(" events")).toList();
    }

    /** A controller may learn slightly late that a namespace is terminating. */
    private static boolean isNamespaceTerminating(String rejection) {
        return rejection.contains("because it is being terminated");
    }

    private static PermissionUsage permissions(String user, Path log) throws IOException {
        var permissions = new PermissionUsage(user);
        try (var lines = Files.lines(log)) {
            lines.filter(line -> line.endsWith("}"))
                    .forEach(line -> permissions.add(Json.parseObject(line.getBytes(UTF_8))));
        }
        return permissions;
    }
}
