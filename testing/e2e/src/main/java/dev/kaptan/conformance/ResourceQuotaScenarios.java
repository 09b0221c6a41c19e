package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Locale;

/** Conformance tests for ResourceQuota accounting, enforcement and release. */
final class ResourceQuotaScenarios {

    private static final String PREFIX = "[sig-api-machinery] ResourceQuota should ";
    private static final String LIFE = PREFIX + "create a ResourceQuota and capture the life of a ";
    private static final String WORKLOAD =
            "{metadata: {name: NAME}, spec: {replicas: 0, selector: SELECTOR, template: "
                    + PodFixtures.template("counted")
                    + "}}";

    private ResourceQuotaScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "create a ResourceQuota and ensure",
                        ResourceQuotaScenarios::calculated),
                ConformanceScenario.of(
                        PREFIX + "be able to update and delete", ResourceQuotaScenarios::changed),
                ConformanceScenario.of(
                        PREFIX + "apply changes to a resourcequota status",
                        ResourceQuotaScenarios::status),
                ConformanceScenario.of(
                        LIFE + "configMap",
                        cluster ->
                                capturesLifecycle(
                                        cluster,
                                        "configmaps",
                                        "configmaps",
                                        named("{data: {a: b}}"))),
                ConformanceScenario.of(
                        LIFE + "secret",
                        cluster ->
                                capturesLifecycle(
                                        cluster,
                                        "secrets",
                                        "secrets",
                                        named("{stringData: {a: b}}"))),
                ConformanceScenario.of(
                        LIFE + "replication controller",
                        cluster ->
                                capturesLifecycle(
                                        cluster,
                                        "replicationcontrollers",
                                        "replicationcontrollers",
                                        WORKLOAD.replace("SELECTOR", "{app: counted}"))),
                ConformanceScenario.of(
                        LIFE + "replica set",
                        cluster ->
                                capturesLifecycle(
                                        cluster,
                                        "count/replicasets.apps",
                                        "/apps/v1/replicasets",
                                        WORKLOAD.replace(
                                                "SELECTOR", "{matchLabels: {app: counted}}"))),
                ConformanceScenario.of(LIFE + "service", ResourceQuotaScenarios::services),
                ConformanceScenario.of(LIFE + "pod", ResourceQuotaScenarios::pods),
                ConformanceScenario.of(
                        PREFIX + "verify ResourceQuota with best effort scope",
                        cluster ->
                                scopes(
                                        cluster,
                                        new ScopedPod("BestEffort", "", ""),
                                        new ScopedPod(
                                                "NotBestEffort",
                                                "",
                                                ", resources: {requests: {cpu: 100m}}"))),
                ConformanceScenario.of(
                        PREFIX + "verify ResourceQuota with terminating scopes",
                        cluster ->
                                scopes(
                                        cluster,
                                        new ScopedPod(
                                                "Terminating", "activeDeadlineSeconds: 3600,", ""),
                                        new ScopedPod("NotTerminating", "", ""))));
    }

    /**
     * The Pod settings that match a quota scope.
     *
     * @param fields the fields of its spec
     * @param resources the resources of its container
     */
    private record ScopedPod(String scope, String fields, String resources) {

        String quota() {
            return scope.toLowerCase(Locale.ROOT);
        }
    }

    private static String named(String fields) {
        return fields.replaceFirst("\\{", "{metadata: {name: NAME}, ");
    }

    private static String path(ClusterFixture cluster, String name) {
        return cluster.core("resourcequotas/" + name);
    }

    /** Creates a quota and waits until its usage is calculated. */
    private static void create(ClusterFixture cluster, String name, String spec)
            throws InterruptedException {
        cluster.create(
                cluster.core("resourcequotas"),
                "{metadata: {name: %s}, spec: %s}".formatted(name, spec));
        cluster.await(
                path(cluster, name),
                "a status that has all of spec.hard",
                quota ->
                        quota.at("/status/hard").equals(quota.at("/spec/hard"))
                                && quota.at("/status/used").size()
                                        == quota.at("/spec/hard").size());
    }

    private static int used(ClusterFixture cluster, String name, String resource) {
        return Integer.parseInt(
                cluster.get(path(cluster, name))
                        .ok()
                        .at("/status/used")
                        .path(resource)
                        .asString("-1"));
    }

    private static void awaitUsed(
            ClusterFixture cluster, String name, String resource, String amount)
            throws InterruptedException {
        cluster.await(
                path(cluster, name),
                "%s of %s used".formatted(amount, resource),
                quota -> quota.at("/status/used").path(resource).asString("").equals(amount));
    }

    private static void expectRejected(ApiReply apiReply) {
        String message = apiReply.rejected(403);
        Expect.that(message.contains("exceeded quota: "), "exceeded quota", message);
    }

    /**
     * Retries a create until it succeeds, because upstream's API server may briefly see stale quota
     * usage.
     */
    private static void accepted(ClusterFixture cluster, String path, String object)
            throws InterruptedException {
        ClusterFixture.await(
                "what was given back can be used",
                () -> post(cluster, path, object),
                apiReply -> apiReply.code() == 201);
    }

    private static ApiReply post(ClusterFixture cluster, String path, String object) {
        return cluster.send("POST", path, "application/yaml", ClusterFixture.JSON, object);
    }

    private static void calculated(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "test", "{hard: {pods: 5, services: 10, secrets: 10, requests.cpu: 1}}");
        JsonNode used = cluster.get(path(cluster, "test")).ok().at("/status/used");
        for (String resource : List.of("pods", "services", "secrets", "requests.cpu")) {
            Expect.same("0", used.path(resource).asString(), "what is used of " + resource);
        }
    }

    private static void changed(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "test", "{hard: {cpu: 1, memory: 500Mi}}");
        cluster.update(
                path(cluster, "test"),
                quota -> quota.withObject("/spec/hard").put("cpu", "2").put("memory", "1Gi"));
        JsonNode hard = cluster.get(path(cluster, "test")).ok().at("/spec/hard");
        Expect.same(JsonTrees.tree("{\"cpu\": \"2\", \"memory\": \"1Gi\"}"), hard, "the limits");
        cluster.delete(path(cluster, "test")).ok();
        Expect.same(404, cluster.get(path(cluster, "test")).code(), "the code after the deletion");
    }

    /**
     * Checks that updating a quota's status leaves its spec unchanged, and that a spec update is
     * reflected in its status.
     */
    private static void status(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "test", "{hard: {cpu: 500m, memory: 500Mi}}");
        String status = path(cluster, "test") + "/status";
        JsonNode updated =
                cluster.update(
                        status, quota -> quota.withObject("/status/hard").put("memory", "750Mi"));
        Expect.same("750Mi", updated.at("/status/hard/memory").asString(), "the updated limit");
        JsonNode patched =
                cluster.patch(status, "{\"status\": {\"hard\": {\"memory\": \"1Gi\"}}}").ok();
        Expect.same("1Gi", patched.at("/status/hard/memory").asString(), "the patched limit");
        Expect.same("500Mi", patched.at("/spec/hard/memory").asString(), "the limit of the spec");
        cluster.patch(path(cluster, "test"), "{\"spec\": {\"hard\": {\"memory\": \"2Gi\"}}}").ok();
        cluster.await(
                status,
                "the new limit in the status",
                quota -> quota.at("/status/hard/memory").asString().equals("2Gi"));
    }

    /**
     * Checks that a quota counts one object, rejects a second, and accepts it once the first is
     * deleted.
     *
     * @param plural a core resource, or a path such as {@code /apps/v1/replicasets}
     * @param object the object in YAML, with the placeholder NAME as its name
     */
    private static void capturesLifecycle(
            ClusterFixture cluster, String resource, String plural, String object)
            throws InterruptedException {
        int last = plural.lastIndexOf('/');
        String objects =
                last < 0
                        ? cluster.core(plural)
                        : cluster.of(plural.substring(1, last), plural.substring(last + 1));
        ClusterFixture.await(
                "what each namespace has is there",
                () -> cluster.get(cluster.core("configmaps/kube-root-ca.crt")).code() == 200);
        int before = cluster.get(objects).ok().path("items").size();
        create(cluster, "test", "{hard: {%s: %d}}".formatted(resource, before + 1));
        Expect.same(before, used(cluster, "test", resource), "what is used at first");
        cluster.create(objects, object.replace("NAME", "one"));
        awaitUsed(cluster, "test", resource, Integer.toString(before + 1));
        expectRejected(post(cluster, objects, object.replace("NAME", "two")));
        cluster.delete(objects + "/one").ok();
        awaitUsed(cluster, "test", resource, Integer.toString(before));
        accepted(cluster, objects, object.replace("NAME", "two"));
    }

    private static void services(ClusterFixture cluster) throws InterruptedException {
        create(
                cluster,
                "test",
                "{hard: {services: 3, services.nodeports: 1, services.loadbalancers: 1}}");
        String services = cluster.core("services");
        String service = "{metadata: {name: %s}, spec: {type: %s, ports: [{port: 80}]}}";
        cluster.create(services, service.formatted("internal", "ClusterIP"));
        cluster.create(services, service.formatted("node", "NodePort"));
        awaitUsed(cluster, "test", "services", "2");
        awaitUsed(cluster, "test", "services.nodeports", "1");
        expectRejected(post(cluster, services, service.formatted("balanced", "LoadBalancer")));
        cluster.delete(services + "/node").ok();
        awaitUsed(cluster, "test", "services.nodeports", "0");
        accepted(cluster, services, service.formatted("balanced", "LoadBalancer"));
        awaitUsed(cluster, "test", "services.loadbalancers", "1");
        awaitUsed(cluster, "test", "services.nodeports", "1");
        cluster.delete(services + "/balanced").ok();
        cluster.delete(services + "/internal").ok();
        awaitUsed(cluster, "test", "services", "0");
    }

    /** Returns the YAML of a Pod that can never be scheduled, so that it stays Pending. */
    private static String pod(String name, String fields, String resources) {
        return """
        {metadata: {name: %s}, spec: {nodeSelector: {conformance: nowhere}, %s
          terminationGracePeriodSeconds: 0, containers: [{name: main, image: 'nginx:1.27'%s}]}}
        """
                .formatted(name, fields, resources);
    }

    private static void pods(ClusterFixture cluster) throws InterruptedException {
        create(
                cluster,
                "test",
                "{hard: {pods: 5, requests.cpu: 1, requests.memory: 500Mi,"
                        + " requests.example.com/dongle: 3}}");
        String resources =
                ", resources: {requests: {cpu: %s, memory: 252Mi, example.com/dongle: 2},"
                        + " limits: {example.com/dongle: 2}}";
        String pods = cluster.core("pods");
        cluster.create(pods, pod("one", "", resources.formatted("500m")));
        awaitUsed(cluster, "test", "pods", "1");
        awaitUsed(cluster, "test", "requests.cpu", "500m");
        awaitUsed(cluster, "test", "requests.memory", "252Mi");
        awaitUsed(cluster, "test", "requests.example.com/dongle", "2");
        expectRejected(post(cluster, pods, pod("two", "", resources.formatted("600m"))));
        expectRejected(post(cluster, pods, pod("two", "", resources.formatted("100m"))));
        ApiReply silent = post(cluster, pods, pod("two", "", ""));
        String message = silent.rejected(403);
        Expect.that(message.contains("must specify requests.cpu"), "a missing request", message);
        cluster.patch(pods + "/one", "{\"metadata\": {\"labels\": {\"changed\": \"yes\"}}}").ok();
        awaitUsed(cluster, "test", "requests.cpu", "500m");
        cluster.delete(pods + "/one").ok();
        awaitUsed(cluster, "test", "pods", "0");
        awaitUsed(cluster, "test", "requests.cpu", "0");
    }

    /** Checks that each Pod counts only toward the quota of its scope. */
    private static void scopes(ClusterFixture cluster, ScopedPod... all)
            throws InterruptedException {
        for (ScopedPod each : all) {
            create(
                    cluster,
                    each.quota(),
                    "{hard: {pods: 5}, scopes: [%s]}".formatted(each.scope()));
        }
        for (ScopedPod each : all) {
            cluster.create(cluster.core("pods"), pod("test", each.fields(), each.resources()));
            awaitUsed(cluster, each.quota(), "pods", "1");
            for (ScopedPod other : all) {
                int expected = other.equals(each) ? 1 : 0;
                Expect.same(
                        expected, used(cluster, other.quota(), "pods"), "Pods of " + other.scope());
            }
            cluster.delete(PodFixtures.path(cluster, "test")).ok();
            awaitUsed(cluster, each.quota(), "pods", "0");
        }
    }
}
