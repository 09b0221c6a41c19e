package dev.kaptan.conformance;

import java.util.ArrayList;
import java.util.List;

/** Conformance tests for ConfigMap and Secret volumes, both direct and projected. */
final class ConfigMapAndSecretVolumeScenarios {

    private static final String MOUNT = "volumeMounts: [{name: v, mountPath: /etc/keys}],";

    /** A volume's {@code items} that project the key {@code data-1} to {@code path/to/data-2}. */
    private static final String MAPPING = "items: [{key: data-1, path: path/to/data-2%s}]";

    private final String kind;
    private final boolean map;
    private final boolean projected;

    private ConfigMapAndSecretVolumeScenarios(String kind, boolean map, boolean projected) {
        this.kind = "[sig-storage] " + kind + " ";
        this.map = map;
        this.projected = projected;
    }

    static List<ConformanceScenario> scenarios() {
        var all = new ArrayList<ConformanceScenario>();
        all.addAll(
                new ConfigMapAndSecretVolumeScenarios("ConfigMap", true, false).variantScenarios());
        all.addAll(
                new ConfigMapAndSecretVolumeScenarios("Secrets", false, false).variantScenarios());
        all.addAll(
                new ConfigMapAndSecretVolumeScenarios("Projected configMap", true, true)
                        .variantScenarios());
        all.addAll(
                new ConfigMapAndSecretVolumeScenarios("Projected secret", false, true)
                        .variantScenarios());
        all.add(
                ConformanceScenario.of(
                        "[sig-storage] ConfigMap binary data should be reflected",
                        ConfigMapAndSecretVolumeScenarios::binary));
        all.add(
                ConformanceScenario.of(
                        "Secrets should be able to mount in a volume regardless",
                        ConfigMapAndSecretVolumeScenarios::sameNameInOtherNamespace));
        for (boolean map : List.of(true, false)) {
            var volumes =
                    new ConfigMapAndSecretVolumeScenarios(
                            map ? "ConfigMap" : "Secrets", map, false);
            all.add(
                    ConformanceScenario.of(
                            volumes.kind + "should be immutable if", volumes::immutable));
        }
        return all;
    }

    private List<ConformanceScenario> variantScenarios() {
        var scenarios = new ArrayList<ConformanceScenario>();
        String consumable = kind + "should be consumable ";
        scenarios.add(
                ConformanceScenario.of(
                        consumable + "from pods in volume [NodeConformance]",
                        cluster -> expectOutput(cluster, "", "cat /etc/keys/data-1", "value-1")));
        scenarios.add(
                ConformanceScenario.of(
                        consumable + "from pods in volume with defaultMode set",
                        cluster ->
                                expectOutput(
                                        cluster,
                                        "defaultMode: 0400",
                                        "stat -L -c %a /etc/keys/data-1",
                                        "400")));
        scenarios.add(
                ConformanceScenario.of(
                        consumable + "from pods in volume with mappings [NodeConformance]",
                        cluster ->
                                expectOutput(
                                        cluster,
                                        MAPPING.formatted(""),
                                        "cat /etc/keys/path/to/data-2",
                                        "value-1")));
        scenarios.add(
                ConformanceScenario.of(
                        consumable
                                + "from pods in volume with mappings and Item "
                                + (map ? "mode" : "Mode"),
                        cluster ->
                                expectOutput(
                                        cluster,
                                        MAPPING.formatted(", mode: 0400"),
                                        "stat -L -c %a /etc/keys/path/to/data-2",
                                        "400")));
        if (map) {
            String user = "securityContext: {runAsUser: 1000},";
            scenarios.add(
                    ConformanceScenario.of(
                                    consumable + "from pods in volume as non-root",
                                    cluster -> expectReadableBy(cluster, user, "", "data-1", "644"))
                            .isolated());
            scenarios.add(
                    ConformanceScenario.of(
                                    consumable + "from pods in volume with mappings as non-root",
                                    cluster ->
                                            expectReadableBy(
                                                    cluster,
                                                    user,
                                                    MAPPING.formatted(""),
                                                    "path/to/data-2",
                                                    "644"))
                            .isolated());
        } else {
            scenarios.add(
                    ConformanceScenario.of(
                                    consumable + "from pods in volume as non-root",
                                    cluster ->
                                            expectReadableBy(
                                                    cluster,
                                                    "securityContext: {runAsUser: 1000, fsGroup:"
                                                            + " 1001},",
                                                    "defaultMode: 0440",
                                                    "data-1",
                                                    "440"))
                            .isolated());
        }
        scenarios.add(ConformanceScenario.of(consumable + "in multiple volumes in", this::twice));
        scenarios.add(
                ConformanceScenario.of(
                        kind + "optional updates should be reflected", this::optionalUpdates));
        if (map) {
            scenarios.add(
                    ConformanceScenario.of(kind + "updates should be reflected", this::updates));
        }
        return scenarios;
    }

    private String collection(ClusterFixture cluster) {
        return cluster.core(map ? "configmaps" : "secrets");
    }

    private void create(ClusterFixture cluster, String name, String key, String value) {
        cluster.create(
                collection(cluster),
                "{metadata: {name: %s}, %s: {%s: %s}}"
                        .formatted(name, map ? "data" : "stringData", key, value));
    }

    /**
     * Returns the YAML of a volume for the named ConfigMap or Secret. In a projected volume, {@code
     * defaultMode} goes on the volume and other options go on its source.
     */
    private String volume(String name, String source, String options) {
        boolean ofWhole = options.startsWith("defaultMode");
        if (projected) {
            return "{name: %s, projected: {%s sources: [{%s: {name: %s, %s}}]}}"
                    .formatted(
                            name,
                            ofWhole ? options + "," : "",
                            map ? "configMap" : "secret",
                            source,
                            ofWhole ? "" : options);
        }
        return map
                ? "{name: %s, configMap: {name: %s, %s}}".formatted(name, source, options)
                : "{name: %s, secret: {secretName: %s, %s}}".formatted(name, source, options);
    }

    private void expectOutput(
            ClusterFixture cluster, String options, String command, String expected)
            throws InterruptedException {
        create(cluster, "source", "data-1", "value-1");
        String volumes = "volumes: [%s],".formatted(volume("v", "source", options));
        Expect.same(
                expected,
                ShortLivedPods.of(cluster, volumes, MOUNT, command).strip(),
                "the output");
    }

    /** Checks the content and mode of a file as a non-root user. */
    private void expectReadableBy(
            ClusterFixture cluster, String user, String options, String file, String mode)
            throws InterruptedException {
        create(cluster, "source", "data-1", "value-1");
        String output =
                ShortLivedPods.of(
                        cluster,
                        user + "volumes: [%s],".formatted(volume("v", "source", options)),
                        MOUNT,
                        "id -u; cat /etc/keys/%1$s; echo; stat -L -c %%a /etc/keys/%1$s"
                                .formatted(file));
        Expect.same("1000\nvalue-1\n" + mode, output.strip(), "the output");
    }

    private void twice(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "source", "data-1", "value-1");
        String volumes =
                "volumes: [%s, %s],"
                        .formatted(volume("v", "source", ""), volume("w", "source", ""));
        String mounts =
                "volumeMounts: [{name: v, mountPath: /etc/one}, {name: w, mountPath: /etc/two}],";
        String output =
                ShortLivedPods.of(cluster, volumes, mounts, "cat /etc/one/data-1 /etc/two/data-1");
        Expect.same("value-1value-1", output.strip(), "the output");
    }

    private static void awaitFile(ClusterFixture cluster, String file, String content)
            throws InterruptedException {
        ClusterFixture.await(
                file + " has the content " + content,
                () -> PodFileReader.read(cluster, "/etc/keys/" + file).strip().equals(content));
    }

    private void updates(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "source", "data-1", "value-1");
        ShortLivedPods.create(
                cluster,
                "volumes: [%s],".formatted(volume("v", "source", "")),
                MOUNT,
                "sleep 1000");
        PodFixtures.awaitPhase(cluster, "pod", "Running");
        awaitFile(cluster, "data-1", "value-1");
        cluster.patch(collection(cluster) + "/source", "{\"data\": {\"data-1\": \"value-2\"}}")
                .ok();
        awaitFile(cluster, "data-1", "value-2");
    }

    /**
     * Checks that optional volumes reflect the deletion, update and creation of their ConfigMap or
     * Secret.
     */
    private void optionalUpdates(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "deleted", "data-1", "value-1");
        create(cluster, "updated", "data-1", "value-1");
        var volumes = new ArrayList<String>();
        var mounts = new ArrayList<String>();
        for (String source : List.of("deleted", "updated", "created")) {
            volumes.add(volume(source, source, "optional: true"));
            mounts.add("{name: %1$s, mountPath: /etc/keys/%1$s}".formatted(source));
        }
        ShortLivedPods.create(
                cluster,
                "volumes: " + volumes + ",",
                "volumeMounts: " + mounts + ",",
                "sleep 1000");
        PodFixtures.awaitPhase(cluster, "pod", "Running");
        awaitFile(cluster, "deleted/data-1", "value-1");
        cluster.delete(collection(cluster) + "/deleted").ok();
        String change = "{\"%s\": {\"data-1\": null, \"data-3\": \"value-3\"}}";
        cluster.patch(
                        collection(cluster) + "/updated",
                        map
                                ? change.formatted("data")
                                : change.formatted("data").replace("value-3", "dmFsdWUtMw=="))
                .ok();
        create(cluster, "created", "data-1", "value-1");
        awaitFile(cluster, "created/data-1", "value-1");
        awaitFile(cluster, "updated/data-3", "value-3");
        awaitFile(cluster, "deleted/data-1", "");
    }

    private static void sameNameInOtherNamespace(ClusterFixture cluster)
            throws InterruptedException {
        String other = cluster.unique("other");
        cluster.create("/api/v1/namespaces", "{metadata: {name: %s}}".formatted(other));
        try {
            cluster.create(
                    "/api/v1/namespaces/%s/secrets".formatted(other),
                    "{metadata: {name: source}, stringData: {data-1: other}}");
            new ConfigMapAndSecretVolumeScenarios("Secrets", false, false)
                    .expectOutput(cluster, "", "cat /etc/keys/data-1", "value-1");
        } finally {
            cluster.delete("/api/v1/namespaces/" + other);
        }
    }

    private static void binary(ClusterFixture cluster) throws InterruptedException {
        cluster.create(
                cluster.core("configmaps"),
                "{metadata: {name: source}, data: {data-1: value-1}, binaryData: {dump.bin:"
                        + " '3q3+7/7/'}}");
        String output =
                ShortLivedPods.of(
                        cluster,
                        "volumes: [{name: v, configMap: {name: source}}],",
                        MOUNT,
                        "cat /etc/keys/data-1; od -An -tx1 /etc/keys/dump.bin");
        ShortLivedPods.contains(output, "value-1", "de ad fe ef fe ff");
    }

    /**
     * Checks that an immutable ConfigMap or Secret can be deleted, but that its {@code data} and
     * {@code immutable} fields cannot be changed.
     */
    private void immutable(ClusterFixture cluster) {
        create(cluster, "source", "data-1", "value-1");
        String source = collection(cluster) + "/source";
        cluster.patch(source, "{\"data\": {\"data-2\": \"dmFsdWU=\"}}").ok();
        cluster.patch(source, "{\"immutable\": true}").ok();
        cluster.patch(source, "{\"data\": {\"data-3\": \"dmFsdWU=\"}}").rejected(422);
        cluster.patch(source, "{\"immutable\": false}").rejected(422);
        cluster.patch(source, "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}").ok();
        cluster.delete(source).ok();
    }
}
