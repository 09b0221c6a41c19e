package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** Conformance tests for resizing running containers without a restart. */
final class InPlaceResizeScenarios {

    private static final String PREFIX = "[sig-node] Pod InPlace Resize Container ";
    private static final String THREE =
            PREFIX + "guaranteed pods with multiple containers 3 containers - ";

    private InPlaceResizeScenarios() {}

    /**
     * One container's resources, as JSON.
     *
     * @param before the initial resources
     * @param after the resources after the resize
     */
    private record ContainerResize(String before, String after) {

        /** Creates a resize with requests equal to limits, in millicores and MiB. */
        static ContainerResize guaranteed(int cpu, int memory, int newCpu, int newMemory) {
            return new ContainerResize(equal(cpu, memory), equal(newCpu, newMemory));
        }

        private static String equal(int cpu, int memory) {
            String amounts = "{\"cpu\": \"%dm\", \"memory\": \"%dMi\"}".formatted(cpu, memory);
            return "{\"requests\": %1$s, \"limits\": %1$s}".formatted(amounts);
        }

        /**
         * Creates a resize of a Burstable container. Each argument is the JSON of the requests and
         * limits, without the outer braces.
         */
        static ContainerResize burstable(String amounts, String newAmounts) {
            return new ContainerResize("{" + amounts + "}", "{" + newAmounts + "}");
        }
    }

    static List<ConformanceScenario> scenarios() {
        return Stream.of(
                        resize(
                                THREE + "increase cpu & mem on c1, c2",
                                ContainerResize.guaranteed(100, 100, 140, 140),
                                ContainerResize.guaranteed(100, 100, 150, 150),
                                ContainerResize.guaranteed(100, 100, 40, 40)),
                        resize(
                                THREE + "increase cpu & mem on c1, decrease",
                                ContainerResize.guaranteed(100, 100, 120, 120),
                                ContainerResize.guaranteed(100, 100, 40, 40),
                                ContainerResize.guaranteed(100, 100, 50, 50)),
                        resize(
                                THREE + "increase: CPU",
                                ContainerResize.guaranteed(100, 100, 140, 100),
                                ContainerResize.guaranteed(100, 100, 50, 150),
                                ContainerResize.guaranteed(100, 100, 150, 150)),
                        resize(
                                PREFIX + "burstable pods - extended resize with equivalents",
                                ContainerResize.burstable(
                                        "\"requests\": {\"cpu\": \"2m\"}, \"limits\": {\"cpu\":"
                                                + " \"10m\"}",
                                        "\"requests\": {\"cpu\": \"1m\"}, \"limits\": {\"cpu\":"
                                                + " \"5m\"}")),
                        resize(
                                PREFIX + "burstable pods - extended 6 containers",
                                ContainerResize.guaranteed(100, 100, 200, 150),
                                ContainerResize.guaranteed(100, 100, 50, 50),
                                ContainerResize.burstable(
                                        "\"requests\": {\"cpu\": \"50m\", \"memory\": \"50Mi\"}",
                                        "\"requests\": {\"cpu\": \"100m\", \"memory\": \"100Mi\"}"),
                                ContainerResize.burstable(
                                        "\"requests\": {\"cpu\": \"50m\"}",
                                        "\"requests\": {\"cpu\": \"50m\"}, \"limits\": {\"cpu\":"
                                                + " \"200m\"}"),
                                ContainerResize.burstable(
                                        "\"requests\": {\"memory\": \"50Mi\"}",
                                        "\"requests\": {\"memory\": \"50Mi\"}, \"limits\":"
                                                + " {\"memory\": \"100Mi\"}"),
                                ContainerResize.burstable(
                                        "\"limits\": {\"memory\": \"100Mi\"}",
                                        "\"requests\": {\"cpu\": \"20m\", \"memory\": \"100Mi\"},"
                                                + " \"limits\": {\"memory\": \"100Mi\"}")),
                        ConformanceScenario.of(
                                PREFIX + "resize pod via the replace",
                                InPlaceResizeScenarios::replaced))
                .map(ConformanceScenario::isolated)
                .toList();
    }

    private static ConformanceScenario resize(String nameFragment, ContainerResize... changes) {
        return ConformanceScenario.of(nameFragment, cluster -> patched(cluster, List.of(changes)));
    }

    private static void create(ClusterFixture cluster, List<ContainerResize> changes)
            throws InterruptedException {
        var containers = new StringBuilder();
        for (int i = 0; i < changes.size(); i++) {
            containers.append(
                    "{name: c%d, image: 'nginx:1.27', command: [sleep, '100000'], resources: %s},"
                            .formatted(i, changes.get(i).before()));
        }
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                "{terminationGracePeriodSeconds: 0, containers: [%s]}".formatted(containers));
        PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
    }

    private static void patched(ClusterFixture cluster, List<ContainerResize> changes)
            throws InterruptedException {
        create(cluster, changes);
        ObjectNode change = JsonTrees.object();
        ArrayNode containers = change.putObject("spec").putArray("containers");
        for (int i = 0; i < changes.size(); i++) {
            containers
                    .addObject()
                    .put("name", "c" + i)
                    .set("resources", JsonTrees.tree(changes.get(i).after()));
        }
        cluster.merge(PodFixtures.path(cluster, "pod") + "/resize", change.toString());
        awaitResized(cluster, changes);
    }

    private static void awaitResized(ClusterFixture cluster, List<ContainerResize> changes)
            throws InterruptedException {
        JsonNode pod =
                PodFixtures.await(
                        cluster,
                        "pod",
                        "has its new resources",
                        found -> isResized(found, changes));
        Expect.that(
                JsonTrees.strings(pod.at("/status/containerStatuses"), "/restartCount").stream()
                        .allMatch("0"::equals),
                "no restarts",
                pod.path("status"));
        for (int i = 0; i < changes.size(); i++) {
            JsonNode memory = JsonTrees.tree(changes.get(i).after()).at("/limits/memory");
            if (memory.isString()) {
                long bytes = Long.parseLong(memory.asString().replace("Mi", "")) << 20;
                Expect.same(
                        Long.toString(bytes), memoryLimit(cluster, "c" + i), "the limit of c" + i);
            }
        }
    }

    private static boolean isResized(JsonNode pod, List<ContainerResize> changes) {
        for (int i = 0; i < changes.size(); i++) {
            String name = "c" + i;
            JsonNode after = JsonTrees.tree(changes.get(i).after());
            boolean there =
                    JsonTrees.items(pod.at("/status/containerStatuses")).stream()
                            .filter(each -> each.path("name").asString().equals(name))
                            .anyMatch(each -> JsonTrees.contains(each.path("resources"), after));
            if (!there
                    || !JsonTrees.contains(pod.at("/spec/containers/" + i + "/resources"), after)) {
                return false;
            }
        }
        return !PodFixtures.hasCondition(pod, "PodResizeInProgress", "True")
                && !PodFixtures.hasCondition(pod, "PodResizePending", "True");
    }

    /** Returns the container's memory limit in bytes, read from its cgroup (v1 or v2). */
    private static String memoryLimit(ClusterFixture cluster, String container) {
        String folder = "/sys/fs/cgroup/";
        return PodExec.runIn(
                        cluster,
                        "pod",
                        container,
                        "sh",
                        "-c",
                        "cat %1$smemory.max 2>/dev/null || cat %1$smemory/memory.limit_in_bytes"
                                .formatted(folder))
                .strip();
    }

    private static void replaced(ClusterFixture cluster) throws InterruptedException {
        var changes = List.of(ContainerResize.guaranteed(100, 100, 120, 120));
        create(cluster, changes);
        String path = PodFixtures.path(cluster, "pod");
        cluster.update(
                path + "/resize",
                pod ->
                        ((ObjectNode) pod.at("/spec/containers/0"))
                                .set("resources", JsonTrees.tree(changes.getFirst().after())));
        awaitResized(cluster, changes);
        Expect.same(
                cluster.get(path).ok().path("spec"),
                cluster.get(path + "/resize").ok().path("spec"),
                "the specification that the subresource shows");
    }
}
