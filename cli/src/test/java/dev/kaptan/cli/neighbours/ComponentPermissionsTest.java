package dev.kaptan.cli.neighbours;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cli.audit.PermissionUsage;
import dev.kaptan.cli.permissions.RbacSnapshot;
import dev.kaptan.cli.permissions.ResolvedBinding;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;


import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What the parts of a cluster ask for while there is something to do for each of them. */
class ComponentPermissionsTest {

    private static final String POLICY =
            """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules: [{level: Metadata}]
            """;
    private static final String PLUG_INS = "kaptan.gateway.enabled-admission-plugins";

    private static final String ACCOUNT = "system:serviceaccount:kube-system:";

    /** Work for controllers that ordinary workloads have none for. */
    private static final String MORE =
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
                  containers: [{name: c, image: 'busybox:1.36', args: [sleep, '9999']}]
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

    /** Upstream's roles stay as upstream has them. */
    private static final Set<String> ROLES_OF_OUR_OWN =
            Set.of(
                    "system:controller:kaptan-dns-service-controller",
                    "system:controller:kaptan-ingress-controller");

    /** With the plug-in that also asks who may keep owners from being deleted. */
    @Test
    void noComponentAsksForWhatItMayNot() throws Exception {
        Path directory = Files.createTempDirectory("kaptan-rights");
        Files.writeString(directory.resolve("audit-policy.yaml"), POLICY);
        System.setProperty(PLUG_INS, "OwnerReferencesPermissionEnforcement");
        try (var neighbourhood =
                        MultiTenantCluster.of(new EchoContainerCluster(directory, (server, kubeconfig) -> {}));
                var work = new BaselineWorkload(neighbourhood)) {
            addWork(neighbourhood.kubeconfig());
            work.isDone("rights");

            Path log = directory.resolve("logs/audit.log");
            for (String component : COMPONENTS) {
                var rights = awaitUse(component, log);
                assertThat(rights.refused().stream().filter(each -> !isOfEnd(each)))
                        .as("what %s may not do", component)
                        .isEmpty();
            }
            awaitUse(directory, neighbourhood.kubeconfig());
        } finally {
            System.clearProperty(PLUG_INS);
        }
    }

    private static void addWork(Path kubeconfig) {
        var config = Config.fromKubeconfig(kubeconfig.toFile());
        try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
            client.load(new ByteArrayInputStream(MORE.getBytes(UTF_8))).create();
        }
    }

    /** Waits for the first request of a component. */
    private static PermissionUsage awaitUse(String component, Path log) throws Exception {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        var rights = rights(component, log);
        while (!rights.isKnown()) {
            assertThat(System.nanoTime()).as("%s asks for nothing", component).isLessThan(end);
            Thread.sleep(200);
            rights = rights(component, log);
        }
        return rights;
    }

    /** The last rights are used when what needed them has gone. */
    private static void awaitUse(Path directory, Path kubeconfig) throws Exception {
        var config = Config.fromKubeconfig(kubeconfig.toFile());
        try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
            var own =
                    RbacSnapshot.read(client).all().stream()
                            .filter(grant -> ROLES_OF_OUR_OWN.contains(grant.role()))
                            .toList();
            assertThat(own).hasSameSizeAs(ROLES_OF_OUR_OWN);
            Path log = directory.resolve("logs/audit.log");
            long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
            List<String> unused = unused(log, own);
            while (!unused.isEmpty() && System.nanoTime() < end) {
                Thread.sleep(200);
                unused = unused(log, own);
            }
            assertThat(unused).as("rights that nothing uses").isEmpty();
        }
    }

    /** Every controller may write Events, which few have a reason for. */
    private static List<String> unused(Path log, List<ResolvedBinding> grants) throws IOException {
        var unused = new ArrayList<String>();
        for (String role : ROLES_OF_OUR_OWN) {
            var user = ACCOUNT + role.substring(role.lastIndexOf(':') + 1);
            unused.addAll(rights(user, log).unused(grants));
        }
        return unused.stream().filter(each -> !each.contains(" events")).toList();
    }

    /** A controller may be a moment late to hear that a namespace ends. */
    private static boolean isOfEnd(String refusal) {
        return refusal.contains("because it is being terminated");
    }

    private static PermissionUsage rights(String user, Path log) throws IOException {
        var rights = new PermissionUsage(user);
        try (var lines = Files.lines(log)) {
            lines.filter(line -> line.endsWith("}"))
                    .forEach(line -> rights.add(Json.parseObject(line.getBytes(UTF_8))));
        }
        return rights;
    }
}
