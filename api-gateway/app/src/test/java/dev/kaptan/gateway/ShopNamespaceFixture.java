package dev.kaptan.gateway;

import static java.util.stream.Collectors.joining;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates a {@code shop} namespace as controllers and nodes would have populated it: workloads with
 * their Pods, Services, an Ingress and claims. Two of the workloads are broken.
 */
final class ShopNamespaceFixture {

    static final String CORE = "/api/v1/namespaces/shop/";
    static final String APPS = "/apis/apps/v1/namespaces/shop/";

    static final String RUNNING =
            """
            {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}], "containerStatuses": [
              {"name": "main", "image": "shop/app:1", "imageID": "", "ready": true, "restartCount": 0,
               "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}
            """;

    private static final String CRASHING =
            """
            {"phase": "Running", "containerStatuses": [
              {"name": "main", "image": "shop/app:1", "imageID": "", "ready": false, "restartCount": 5,
               "state": {"waiting": {"reason": "CrashLoopBackOff"}},
               "lastState": {"terminated": {"exitCode": 3, "reason": "Error"}}}]}
            """;

    private static final String MISSING_CONFIG =
            """
            {"phase": "Pending", "containerStatuses": [
              {"name": "main", "image": "shop/app:1", "imageID": "", "ready": false, "restartCount": 0,
               "state": {"waiting": {"reason": "CreateContainerConfigError", "message": "%s"}}}]}
            """;

    /** Appended to the value of the {@code app} label, inside its quotes. */
    private static final String HASH = "\", \"pod-template-hash\": \"7c9d8b6f4";

    private final WebUiDriver cluster;

    ShopNamespaceFixture(WebUiDriver cluster) {
        this.cluster = cluster;
    }

    /**
     * Creates all objects.
     *
     * @param message why the {@code mailer} Pod does not start, escaped for a JSON string
     */
    void create(String message) throws IOException, InterruptedException {
        cluster.create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"shop\"}}");
        cluster.create(
                "/api/v1/nodes",
                """
                {"metadata": {"name": "node-1"}, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
                """);
        deployment("web", 3, RUNNING);
        deployment("catalog", 40, RUNNING);
        deployment("checkout", 2, CRASHING);
        database();
        report();
        pod("mailer", "mailer", "", "", MISSING_CONFIG.formatted(message));
        cluster.create(
                "/apis/networking.k8s.io/v1/namespaces/shop/ingresses",
                """
                {"metadata": {"name": "shop"}, "spec": {"rules": [{"host": "shop.localhost", "http": {"paths": [
                  {"path": "/", "pathType": "Prefix", "backend": {"service": {"name": "web", "port": {"number": 80}}}},
                  {"path": "/pay", "pathType": "Prefix", "backend": {"service": {"name": "checkout", "port": {"number": 80}}}}]}}]}}
                """);
    }

    private void deployment(String name, int replicas, String status)
            throws IOException, InterruptedException {
        int ready = status.equals(RUNNING) ? replicas : 0;
        var deployment = workload("deployments", name, "", replicas, ready);
        var set = workload("replicasets", name + "-7c9d8b6f4", owner(deployment), replicas, ready);
        var pods = new ArrayList<JsonNode>();
        for (int i = 0; i < replicas; i++) {
            var pod = "%s-7c9d8b6f4-%05d".formatted(name, 17_389 + i * 41);
            pods.add(pod(pod, name + HASH, owner(set), "", status));
        }
        service(name, pods, ready > 0);
    }

    private JsonNode workload(String plural, String name, String owner, int replicas, int ready)
            throws IOException, InterruptedException {
        var app = name.replaceAll("-.*", "");
        return cluster.create(
                APPS + plural,
                """
                {"metadata": {"name": "%s", "labels": {"app": "%s"} %s},
                 "spec": {"replicas": %d, "selector": {"matchLabels": {"app": "%2$s"}}, %s
                          "template": {"metadata": {"labels": {"app": "%2$s"}},
                                       "spec": {"containers": [{"name": "main", "image": "shop/%2$s:1"}]}}},
                 "status": {"replicas": %4$d, "readyReplicas": %6$d}}
                """
                        .formatted(name, app, owner, replicas, claims(plural), ready));
    }

    private static String claims(String plural) {
        return plural.equals("statefulsets")
                ? """
                "serviceName": "db", "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {
                  "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}],
                """
                : "";
    }

    private void database() throws IOException, InterruptedException {
        var set = workload("statefulsets", "db", "", 3, 3);
        var pods = new ArrayList<JsonNode>();
        for (int i = 0; i < 3; i++) {
            cluster.create(
                    CORE + "persistentvolumeclaims",
                    """
                    {"metadata": {"name": "data-db-%d"}, "status": {"phase": "Bound"}, "spec": {
                      "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
                    """
                            .formatted(i));
            var volumes =
                    """
                    "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-db-%d"}}],
                    """;
            pods.add(pod("db-" + i, "db", owner(set), volumes.formatted(i), RUNNING));
        }
        service("db", pods, true);
    }

    private void report() throws IOException, InterruptedException {
        var template =
                """
                {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "shop/report:1"}]}}
                """;
        var jobs = "/apis/batch/v1/namespaces/shop/";
        var schedule =
                cluster.create(
                        jobs + "cronjobs",
                        """
                        {"metadata": {"name": "report"}, "spec": {
                          "schedule": "0 3 * * *", "jobTemplate": {"spec": {"template": %s}}}}
                        """
                                .formatted(template));
        var job =
                cluster.create(
                        jobs + "jobs",
                        """
                        {"metadata": {"name": "report-29384756" %s}, "spec": {"template": %s}, "status": {"succeeded": 1}}
                        """
                                .formatted(owner(schedule), template));
        pod("report-29384756-x7k2p", "report", owner(job), "", "{\"phase\": \"Succeeded\"}");
    }

    private JsonNode pod(String name, String app, String owner, String more, String status)
            throws IOException, InterruptedException {
        return cluster.create(
                CORE + "pods",
                """
                {"metadata": {"name": "%s", "labels": {"app": "%s"} %s},
                 "spec": {%s "containers": [{"name": "main", "image": "shop/app:1"}]},
                 "status": %s}
                """
                        .formatted(name, app, owner, more, status));
    }

    /** Creates a Service and the EndpointSlice that lists its Pods. */
    private void service(String name, List<JsonNode> pods, boolean ready)
            throws IOException, InterruptedException {
        cluster.create(
                CORE + "services",
                """
                {"metadata": {"name": "%s"}, "spec": {"selector": {"app": "%1$s"}, "ports": [{"port": 80}]}}
                """
                        .formatted(name));
        var endpoints =
                pods.stream()
                        .map(pod ->
                                """
                                {"addresses": ["10.1.0.1"], "conditions": {"ready": %s}, "targetRef": {"kind": "Pod", "uid": "%s"}}
                                """
                                        .formatted(ready, uid(pod)))
                        .collect(joining(","));
        cluster.create(
                "/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices",
                """
                {"metadata": {"name": "%s-x", "labels": {"kubernetes.io/service-name": "%1$s"}},
                 "addressType": "IPv4", "endpoints": [%s]}
                """
                        .formatted(name, endpoints));
    }

    /** Returns an owner reference as a JSON fragment to append to other metadata. */
    private static String owner(JsonNode object) {
        return """
        , "ownerReferences": [{"apiVersion": "%s", "kind": "%s", "name": "%s", "uid": "%s", "controller": true}]
        """
                .formatted(
                        Json.text(object, "apiVersion"),
                        Json.text(object, "kind"),
                        Json.text(object.path("metadata"), "name"),
                        uid(object));
    }

    private static String uid(JsonNode object) {
        return Json.text(object.path("metadata"), "uid");
    }
}
