package dev.kaptan.conformance;

import java.util.ArrayList;
import java.util.List;

/** Conformance tests for downward API volumes, both direct and projected. */
final class DownwardApiVolumeScenarios {

    private static final String MOUNT = "volumeMounts: [{name: v, mountPath: /etc/podinfo}],";
    private static final String RESOURCES =
            "resources: {requests: {cpu: 250m, memory: 32Mi}, limits: {cpu: 1250m, memory: 64Mi}},";

    private final boolean projected;

    private DownwardApiVolumeScenarios(boolean projected) {
        this.projected = projected;
    }

    static List<ConformanceScenario> scenarios() {
        var all =
                new ArrayList<ConformanceScenario>(
                        new DownwardApiVolumeScenarios(false).variantScenarios());
        all.addAll(new DownwardApiVolumeScenarios(true).variantScenarios());
        return all;
    }

    private List<ConformanceScenario> variantScenarios() {
        String kind =
                projected
                        ? "[sig-storage] Projected downwardAPI should "
                        : "[sig-storage] Downward API volume should ";
        return List.of(
                ConformanceScenario.of(
                        kind + "provide podname only",
                        cluster ->
                                expectOutput(
                                        cluster,
                                        "",
                                        "",
                                        field("name"),
                                        "cat /etc/podinfo/f",
                                        "pod")),
                ConformanceScenario.of(
                        kind + "set DefaultMode on files",
                        cluster ->
                                expectOutput(
                                        cluster,
                                        "defaultMode: 0400,",
                                        "",
                                        field("name"),
                                        "stat -L -c %a /etc/podinfo/f",
                                        "400")),
                ConformanceScenario.of(
                        kind + "set mode on item file",
                        cluster ->
                                expectOutput(
                                        cluster,
                                        "",
                                        "",
                                        field("name") + ", mode: 0400",
                                        "stat -L -c %a /etc/podinfo/f",
                                        "400")),
                resource(kind + "provide container's cpu limit", "limits.cpu", "2"),
                resource(kind + "provide container's memory limit", "limits.memory", "67108864"),
                resource(kind + "provide container's cpu request", "requests.cpu", "1"),
                resource(
                        kind + "provide container's memory request", "requests.memory", "33554432"),
                ConformanceScenario.of(
                        kind + "provide node allocatable (cpu)",
                        cluster -> allocatable(cluster, "limits.cpu")),
                ConformanceScenario.of(
                        kind + "provide node allocatable (memory)",
                        cluster -> allocatable(cluster, "limits.memory")),
                ConformanceScenario.of(
                        kind + "update labels on modification",
                        cluster -> updated(cluster, "labels")),
                ConformanceScenario.of(
                        kind + "update annotations on modification",
                        cluster -> updated(cluster, "annotations")));
    }

    private static String field(String name) {
        return "fieldRef: {fieldPath: metadata.%s}".formatted(name);
    }

    private static String amount(String resource) {
        return "resourceFieldRef: {containerName: main, resource: %s}".formatted(resource);
    }

    /**
     * Returns the YAML of a downward API volume that exposes {@code item} as the file {@code f}.
     */
    private String volumes(String options, String item) {
        String items = "items: [{path: f, %s}]".formatted(item);
        return projected
                ? "volumes: [{name: v, projected: {%s sources: [{downwardAPI: {%s}}]}}],"
                        .formatted(options, items)
                : "volumes: [{name: v, downwardAPI: {%s %s}}],".formatted(options, items);
    }

    private void expectOutput(
            ClusterFixture cluster,
            String options,
            String containerFields,
            String item,
            String command,
            String expected)
            throws InterruptedException {
        String output =
                ShortLivedPods.of(
                        cluster, volumes(options, item), MOUNT + containerFields, command);
        Expect.same(expected, output.strip(), "the output");
    }

    private ConformanceScenario resource(String nameFragment, String resource, String expected) {
        return ConformanceScenario.of(
                nameFragment,
                cluster ->
                        expectOutput(
                                cluster,
                                "",
                                RESOURCES,
                                amount(resource),
                                "cat /etc/podinfo/f",
                                expected));
    }

    private void allocatable(ClusterFixture cluster, String resource) throws InterruptedException {
        String output =
                ShortLivedPods.of(
                        cluster, volumes("", amount(resource)), MOUNT, "cat /etc/podinfo/f");
        Expect.that(output.strip().matches("[1-9][0-9]*"), "an amount", output);
    }

    private void updated(ClusterFixture cluster, String field) throws InterruptedException {
        ShortLivedPods.create(cluster, volumes("", field(field)), MOUNT, "sleep 1000");
        PodFixtures.awaitPhase(cluster, "pod", "Running");
        cluster.patch(
                        PodFixtures.path(cluster, "pod"),
                        "{\"metadata\": {\"%s\": {\"builder\": \"foo\"}}}".formatted(field))
                .ok();
        ClusterFixture.await(
                "the file has the new value",
                () -> PodFileReader.read(cluster, "/etc/podinfo/f").contains("builder=\"foo\""));
    }
}
