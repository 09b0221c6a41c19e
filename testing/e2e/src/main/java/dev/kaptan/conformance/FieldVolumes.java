package dev.kaptan.conformance;

import java.util.ArrayList;
import java.util.List;

/** Facts about a Pod in files: the downward API, mounted directly and by projection. */
final class FieldVolumes {

    private static final String MOUNT = "volumeMounts: [{name: v, mountPath: /etc/podinfo}],";
    private static final String RESOURCES =
            "resources: {requests: {cpu: 250m, memory: 32Mi}, limits: {cpu: 1250m, memory: 64Mi}},";

    private final boolean projected;

    private FieldVolumes(boolean projected) {
        this.projected = projected;
    }

    static List<Scenario> scenarios() {
        var all = new ArrayList<Scenario>(new FieldVolumes(false).own());
        all.addAll(new FieldVolumes(true).own());
        return all;
    }

    private List<Scenario> own() {
        String kind =
                projected
                        ? "[sig-storage] Projected downwardAPI should "
                        : "[sig-storage] Downward API volume should ";
        return List.of(
                Scenario.of(
                        kind + "provide podname only",
                        cluster ->
                                shows(cluster, "", "", field("name"), "cat /etc/podinfo/f", "pod")),
                Scenario.of(
                        kind + "set DefaultMode on files",
                        cluster ->
                                shows(
                                        cluster,
                                        "defaultMode: 0400,",
                                        "",
                                        field("name"),
                                        "stat -L -c %a /etc/podinfo/f",
                                        "400")),
                Scenario.of(
                        kind + "set mode on item file",
                        cluster ->
                                shows(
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
                Scenario.of(
                        kind + "provide node allocatable (cpu)",
                        cluster -> allocatable(cluster, "limits.cpu")),
                Scenario.of(
                        kind + "provide node allocatable (memory)",
                        cluster -> allocatable(cluster, "limits.memory")),
                Scenario.of(
                        kind + "update labels on modification",
                        cluster -> updated(cluster, "labels")),
                Scenario.of(
                        kind + "update annotations on modification",
                        cluster -> updated(cluster, "annotations")));
    }

    private static String field(String name) {
        return "fieldRef: {fieldPath: metadata.%s}".formatted(name);
    }

    private static String amount(String resource) {
        return "resourceFieldRef: {containerName: main, resource: %s}".formatted(resource);
    }

    /** A volume with the file {@code f}. */
    private String volumes(String options, String item) {
        String items = "items: [{path: f, %s}]".formatted(item);
        return projected
                ? "volumes: [{name: v, projected: {%s sources: [{downwardAPI: {%s}}]}}],"
                        .formatted(options, items)
                : "volumes: [{name: v, downwardAPI: {%s %s}}],".formatted(options, items);
    }

    private void shows(
            Cluster cluster,
            String options,
            String containerFields,
            String item,
            String command,
            String expected)
            throws InterruptedException {
        String output =
                Outputs.of(cluster, volumes(options, item), MOUNT + containerFields, command);
        Expect.same(expected, output.strip(), "the output");
    }

    private Scenario resource(String words, String resource, String expected) {
        return Scenario.of(
                words,
                cluster ->
                        shows(
                                cluster,
                                "",
                                RESOURCES,
                                amount(resource),
                                "cat /etc/podinfo/f",
                                expected));
    }

    private void allocatable(Cluster cluster, String resource) throws InterruptedException {
        String output =
                Outputs.of(cluster, volumes("", amount(resource)), MOUNT, "cat /etc/podinfo/f");
        Expect.that(output.strip().matches("[1-9][0-9]*"), "an amount", output);
    }

    private void updated(Cluster cluster, String field) throws InterruptedException {
        Outputs.create(cluster, volumes("", field(field)), MOUNT, "sleep 1000");
        Pods.awaitPhase(cluster, "pod", "Running");
        cluster.patch(
                        Pods.path(cluster, "pod"),
                        "{\"metadata\": {\"%s\": {\"builder\": \"foo\"}}}".formatted(field))
                .ok();
        Cluster.await(
                "the file has the new value",
                () -> Files.read(cluster, "/etc/podinfo/f").contains("builder=\"foo\""));
    }
}
