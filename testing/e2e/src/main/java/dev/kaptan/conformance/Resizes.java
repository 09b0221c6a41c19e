package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** Resources of running containers that change without a restart. */
final class Resizes {

    private static final String PREFIX = "[sig-node] Pod InPlace Resize Container ";
    private static final String THREE =
            PREFIX + "guaranteed pods with multiple containers 3 containers - ";

    private Resizes() {}

    /**
     * Resources of one container, in JSON.
     *
     * @param before what it starts with
     * @param after what it gets while it runs
     */
    private record Change(String before, String after) {

        /** Requests that are also the limits: CPU in thousandths, memory in MiB. */
        static Change guaranteed(int cpu, int memory, int newCpu, int newMemory) {
            return new Change(equal(cpu, memory), equal(newCpu, newMemory));
        }

        private static String equal(int cpu, int memory) {
            String amounts = "{\"cpu\": \"%dm\", \"memory\": \"%dMi\"}".formatted(cpu, memory);
            return "{\"requests\": %1$s, \"limits\": %1$s}".formatted(amounts);
        }

        /**
         * @param amounts requests and limits in JSON, without the braces
         */
        static Change burstable(String amounts, String newAmounts) {
            return new Change("{" + amounts + "}", "{" + newAmounts + "}");
        }
    }

    static List<Scenario> scenarios() {
        return Stream.of(
                        resize(
                                THREE + "increase cpu & mem on c1, c2",
                                Change.guaranteed(100, 100, 140, 140),
                                Change.guaranteed(100, 100, 150, 150),
                                Change.guaranteed(100, 100, 40, 40)),
                        resize(
                                THREE + "increase cpu & mem on c1, decrease",
                                Change.guaranteed(100, 100, 120, 120),
                                Change.guaranteed(100, 100, 40, 40),
                                Change.guaranteed(100, 100, 50, 50)),
                        resize(
                                THREE + "increase: CPU",
                                Change.guaranteed(100, 100, 140, 100),
                                Change.guaranteed(100, 100, 50, 150),
                                Change.guaranteed(100, 100, 150, 150)),
                        resize(
                                PREFIX + "burstable pods - extended resize with equivalents",
                                Change.burstable(
                                        "\"requests\": {\"cpu\": \"2m\"}, \"limits\": {\"cpu\":"
                                                + " \"10m\"}",
                                        "\"requests\": {\"cpu\": \"1m\"}, \"limits\": {\"cpu\":"
                                                + " \"5m\"}")),
                        resize(
                                PREFIX + "burstable pods - extended 6 containers",
                                Change.guaranteed(100, 100, 200, 150),
                                Change.guaranteed(100, 100, 50, 50),
                                Change.burstable(
                                        "\"requests\": {\"cpu\": \"50m\", \"memory\": \"50Mi\"}",
                                        "\"requests\": {\"cpu\": \"100m\", \"memory\": \"100Mi\"}"),
                                Change.burstable(
                                        "\"requests\": {\"cpu\": \"50m\"}",
                                        "\"requests\": {\"cpu\": \"50m\"}, \"limits\": {\"cpu\":"
                                                + " \"200m\"}"),
                                Change.burstable(
                                        "\"requests\": {\"memory\": \"50Mi\"}",
                                        "\"requests\": {\"memory\": \"50Mi\"}, \"limits\":"
                                                + " {\"memory\": \"100Mi\"}"),
                                Change.burstable(
                                        "\"limits\": {\"memory\": \"100Mi\"}",
                                        "\"requests\": {\"cpu\": \"20m\", \"memory\": \"100Mi\"},"
                                                + " \"limits\": {\"memory\": \"100Mi\"}")),
                        Scenario.of(PREFIX + "resize pod via the replace", Resizes::replaced))
                .map(Scenario::isolated)
                .toList();
    }

    private static Scenario resize(String words, Change... changes) {
        return Scenario.of(words, cluster -> patched(cluster, List.of(changes)));
    }

    private static void create(Cluster cluster, List<Change> changes) throws InterruptedException {
        var containers = new StringBuilder();
        for (int i = 0; i < changes.size(); i++) {
            containers.append(
                    "{name: c%d, image: 'nginx:1.27', command: [sleep, '100000'], resources: %s},"
                            .formatted(i, changes.get(i).before()));
        }
        Pods.create(
                cluster,
                "pod",
                "pod",
                "{terminationGracePeriodSeconds: 0, containers: [%s]}".formatted(containers));
        Pods.await(cluster, "pod", "is ready", Pods::isReady);
    }

    private static void patched(Cluster cluster, List<Change> changes) throws InterruptedException {
        create(cluster, changes);
        ObjectNode change = Json.object();
        ArrayNode containers = change.putObject("spec").putArray("containers");
        for (int i = 0; i < changes.size(); i++) {
            containers
                    .addObject()
                    .put("name", "c" + i)
                    .set("resources", Json.tree(changes.get(i).after()));
        }
        cluster.merge(Pods.path(cluster, "pod") + "/resize", change.toString());
        awaitResized(cluster, changes);
    }

    private static void awaitResized(Cluster cluster, List<Change> changes)
            throws InterruptedException {
        JsonNode pod =
                Pods.await(
                        cluster,
                        "pod",
                        "has its new resources",
                        found -> isResized(found, changes));
        Expect.that(
                Json.texts(pod.at("/status/containerStatuses"), "/restartCount").stream()
                        .allMatch("0"::equals),
                "no restarts",
                pod.path("status"));
        for (int i = 0; i < changes.size(); i++) {
            JsonNode memory = Json.tree(changes.get(i).after()).at("/limits/memory");
            if (memory.isString()) {
                long bytes = Long.parseLong(memory.asString().replace("Mi", "")) << 20;
                Expect.same(
                        Long.toString(bytes), memoryLimit(cluster, "c" + i), "the limit of c" + i);
            }
        }
    }

    private static boolean isResized(JsonNode pod, List<Change> changes) {
        for (int i = 0; i < changes.size(); i++) {
            String name = "c" + i;
            JsonNode after = Json.tree(changes.get(i).after());
            boolean there =
                    Json.items(pod.at("/status/containerStatuses")).stream()
                            .filter(each -> each.path("name").asString().equals(name))
                            .anyMatch(each -> Json.contains(each.path("resources"), after));
            if (!there || !Json.contains(pod.at("/spec/containers/" + i + "/resources"), after)) {
                return false;
            }
        }
        return !Pods.hasCondition(pod, "PodResizeInProgress", "True")
                && !Pods.hasCondition(pod, "PodResizePending", "True");
    }

    /** In bytes, as the kernel has it under either version of cgroups. */
    private static String memoryLimit(Cluster cluster, String container) {
        String folder = "/sys/fs/cgroup/";
        return Exec.in(
                        cluster,
                        "pod",
                        container,
                        "sh",
                        "-c",
                        "cat %1$smemory.max 2>/dev/null || cat %1$smemory/memory.limit_in_bytes"
                                .formatted(folder))
                .strip();
    }

    private static void replaced(Cluster cluster) throws InterruptedException {
        var changes = List.of(Change.guaranteed(100, 100, 120, 120));
        create(cluster, changes);
        String path = Pods.path(cluster, "pod");
        cluster.update(
                path + "/resize",
                pod ->
                        ((ObjectNode) pod.at("/spec/containers/0"))
                                .set("resources", Json.tree(changes.getFirst().after())));
        awaitResized(cluster, changes);
        Expect.same(
                cluster.get(path).ok().path("spec"),
                cluster.get(path + "/resize").ok().path("spec"),
                "the specification that the subresource shows");
    }
}
