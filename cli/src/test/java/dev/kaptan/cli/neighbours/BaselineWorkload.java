package dev.kaptan.cli.neighbours;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * A workload that exercises every controller, the scheduler and a node agent, each within a
 * timeout. Its Pods select Linux nodes, which excludes fuzzed Nodes that report Ready but have no
 * agent.
 */
final class BaselineWorkload implements AutoCloseable {

    private static final String WORK =
            """
            apiVersion: v1
            kind: List
            items:
              - {apiVersion: v1, kind: Namespace, metadata: {name: NAME}}
              - apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: NAME}
                spec:
                  replicas: 2
                  selector: {matchLabels: {app: web}}
                  template: &template
                    metadata: {labels: {app: web}}
                    spec:
                      terminationGracePeriodSeconds: 0
                      nodeSelector: {kubernetes.io/os: linux}
                      containers: [{name: c, image: 'busybox:1.36', args: [sleep, '9999'], ports: [{containerPort: 80}]}]
              - apiVersion: v1
                kind: Service
                metadata: {name: web, namespace: NAME}
                spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
              - apiVersion: v1
                kind: ReplicationController
                metadata: {name: old, namespace: NAME}
                spec:
                  replicas: 1
                  selector: {app: old}
                  template:
                    metadata: {labels: {app: old}}
                    spec:
                      terminationGracePeriodSeconds: 0
                      nodeSelector: {kubernetes.io/os: linux}
                      containers: [{name: c, image: 'busybox:1.36', args: [sleep, '9999']}]
              - apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: data, namespace: NAME}
                spec:
                  serviceName: web
                  selector: {matchLabels: {app: data}}
                  template:
                    metadata: {labels: {app: data}}
                    spec: &running
                      terminationGracePeriodSeconds: 0
                      nodeSelector: {kubernetes.io/os: linux}
                      containers: [{name: c, image: 'busybox:1.36', args: [sleep, '9999']}]
                  volumeClaimTemplates: [{metadata: {name: v}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
              - apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: all, namespace: NAME}
                spec:
                  selector: {matchLabels: {app: all}}
                  template: {metadata: {labels: {app: all}}, spec: *running}
              - apiVersion: batch/v1
                kind: Job
                metadata: {name: once, namespace: NAME}
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      nodeSelector: {kubernetes.io/os: linux}
                      containers: [{name: c, image: 'busybox:1.36', args: [echo, done]}]
              - apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: web, namespace: NAME}
                spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
              - apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: web, namespace: NAME}
                spec: {minReplicas: 2, maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
              - apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {name: web, namespace: NAME}
                spec: {ingressClassName: kaptan, defaultBackend: {service: {name: web, port: {number: 80}}}}
              - apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: NAME-part, labels: {part-of: NAME}}
                rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]
              - apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: NAME}
                aggregationRule: {clusterRoleSelectors: [{matchLabels: {part-of: NAME}}]}
              - {apiVersion: v1, kind: Node, metadata: {name: NAME}, spec: {unschedulable: true}}
            """;

    private final Duration timeout;
    private final KubernetesClient client;

    BaselineWorkload(MultiTenantCluster tenantCluster) {
        timeout = tenantCluster.podTimeout();
        client =
                KubernetesClientFactory.open(
                        new Credentials.Kubeconfig(tenantCluster.kubeconfig()), "ordinary");
    }

    /** Runs the workload, and returns once it has completed and been cleaned up. */
    void runToCompletion(String name) throws InterruptedException {
        runToCompletion(name, null);
    }

    /** Runs the workload and also checks the host's Pod network. */
    void runToCompletion(String name, @Nullable NodeNetworkFixture network)
            throws InterruptedException {
        var work = WORK.replace("NAME", name).getBytes(UTF_8);
        client.load(new ByteArrayInputStream(work)).create();
        String core = "/api/v1/namespaces/" + name;
        String web = "/apis/apps/v1/namespaces/" + name + "/deployments/web";
        String roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles/" + name;
        await(core + "/serviceaccounts/default", JsonNode::isObject);
        await(core + "/configmaps/kube-root-ca.crt", JsonNode::isObject);
        await(web, each -> each.at("/status/availableReplicas").asInt(0) == 2);
        await(
                core + "/replicationcontrollers/old",
                each -> each.at("/status/readyReplicas").asInt(0) == 1);
        await(core + "/endpoints/web", each -> each.at("/subsets/0/addresses").size() == 2);
        await(
                "/apis/discovery.k8s.io/v1/namespaces/" + name + "/endpointslices",
                each -> each.at("/items/0/endpoints").size() == 2);
        await(core + "/services/web", each -> each.at("/status/loadBalancer/ingress").size() == 1);
        await(
                "/apis/apps/v1/namespaces/" + name + "/statefulsets/data",
                each -> each.at("/status/readyReplicas").asInt(0) == 1);
        await(
                "/apis/apps/v1/namespaces/" + name + "/daemonsets/all",
                each -> each.at("/status/numberReady").asInt(0) > 0);
        await(
                "/apis/batch/v1/namespaces/" + name + "/jobs/once",
                each -> each.at("/status/succeeded").asInt(0) == 1);
        await(
                "/apis/policy/v1/namespaces/" + name + "/poddisruptionbudgets/web",
                each -> each.at("/status/disruptionsAllowed").asInt(0) == 1);
        await(
                "/apis/autoscaling/v2/namespaces/" + name + "/horizontalpodautoscalers/web",
                each -> each.at("/status/currentReplicas").asInt(0) == 2);
        await(
                "/apis/networking.k8s.io/v1/namespaces/" + name + "/ingresses/web",
                each -> each.at("/status/loadBalancer/ingress").size() == 1);
        await(roles, each -> each.at("/rules").size() == 1);
        await("/api/v1/nodes/" + name, each -> each.at("/spec/podCIDR").isString());
        if (network != null) {
            await(
                    core + "/services/web",
                    each -> network.serves("web", name, each.at("/spec/clusterIP").asString("")));
        }
        client.apps().deployments().inNamespace(name).withName("web").delete();
        await(core + "/pods?labelSelector=app%3Dweb", each -> each.at("/items").isEmpty());
        client.rbac().clusterRoles().withName(name).delete();
        client.rbac().clusterRoles().withName(name + "-part").delete();
        client.nodes().withName(name).delete();
        client.namespaces().withName(name).delete();
        await(core, JsonNode::isMissingNode);
    }

    private void await(String path, Predicate<JsonNode> done) {
        Polling.await(path, timeout).until(() -> read(path), done);
    }

    private JsonNode read(String path) {
        String text = client.raw(path);
        return text == null ? Json.object().path("absent") : Json.parse(text);
    }

    @Override
    public void close() {
        client.close();
    }
}
