package dev.kaptan.cli.it;

import static dev.kaptan.cli.it.ModelHost.TIMEOUT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Writes and reads a user's data through one host. The data is a map from names such as {@code
 * Secret/s3} and {@code PersistentVolumeClaim/data/f3} to values.
 *
 * @param real whether the containers are real
 */
record ModelWorkload(ModelHost host, boolean real) {

    /** In the environment of the containers that only {@code down} and a restore may stop. */
    static final String LONG_LIVED = "MODEL_ROLE=";

    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %s, annotations: {volume.kubernetes.io/selected-node: %s}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
            ---
            """;

    private static final String PODS =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: keeper}
            spec:
              terminationGracePeriodSeconds: 0
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
              containers:
              - name: keeper
                image: kaptan.dev/hello:1
                env: [{name: MODEL_ROLE, value: keeper}]
                volumeMounts: [{name: data, mountPath: /data}]
            ---
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: agent}
            spec:
              selector: {matchLabels: {app: agent}}
              template:
                metadata: {labels: {app: agent}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers:
                  - {name: agent, image: "kaptan.dev/hello:1", env: [{name: MODEL_ROLE, value: agent}]}
            """;

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, labels: {%s: "true"}}
            spec:
              terminationGracePeriodSeconds: 0
              nodeSelector: {kubernetes.io/hostname: %s}
              containers: [{name: hello, image: "kaptan.dev/hello:1"}]
            ---
            """;

    private static final String OBJECTS =
            """
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: %1$s, labels: {data: "true"}}, data: {value: v%2$s}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: %1$s, labels: {data: "true"}}, stringData: {value: v%2$s}}
            """;

    private static final String SNAPSHOT =
            """
            apiVersion: snapshot.storage.k8s.io/v1
            kind: VolumeSnapshot
            metadata: {name: %1$s}
            spec: {source: {persistentVolumeClaimName: %1$s}}
            """;

    void deploy(String node) {
        create(CLAIM.formatted("data", node) + PODS);
        await("condition=Ready", "pod/keeper");
    }

    /** Writes two objects and a file, and returns them once they are acknowledged. */
    Map<String, String> write(String name) throws IOException {
        var value = UUID.randomUUID().toString();
        create(OBJECTS.formatted(name, value));
        var volume = real ? volumeOfKeeper() : volume("data");
        Files.writeString(volume.resolve(name), value);
        return Map.of(
                "ConfigMap/" + name,
                "v" + value,
                "Secret/" + name,
                "v" + value,
                "PersistentVolumeClaim/data/" + name,
                value);
    }

    /** Creates a volume, a snapshot whose volume is then deleted, or a Pod without a controller. */
    Map<String, String> store(String variant, String name, String node) throws IOException {
        if (variant.equals("pod")) {
            create(POD.formatted(name, "data", node));
            await("condition=Ready", "pod/" + name);
            return Map.of("Pod/" + name, node);
        }
        create(CLAIM.formatted(name, node));
        await("jsonpath={.status.phase}=Bound", "pvc/" + name);
        var volume = volume(name);
        Files.writeString(volume.resolve("file"), node);
        if (variant.equals("volume")) {
            return Map.of("PersistentVolumeClaim/" + name + "/file", node);
        }
        create(SNAPSHOT.formatted(name));
        await("jsonpath={.status.readyToUse}=true", "volumesnapshot/" + name);
        host.kubectl("", "delete", "pvc/" + name).orThrow();
        await("delete", "pv/" + volume.getFileName());
        TestCluster.eventually("the end of " + volume, TIMEOUT, () -> !Files.exists(volume));
        return Map.of("VolumeSnapshot/" + name + "/file", node);
    }

    /** Checks that each node starts a new Pod, and that the Pod with the volume is not frozen. */
    void assertWorks(String name, List<String> nodes) {
        create(
                String.join(
                        "",
                        nodes.stream()
                                .map(node -> POD.formatted(name + "-" + node, name, node))
                                .toList()));
        await("condition=Ready", "pod", "--selector=" + name);
        host.kubectl("", "delete", "pod", "--selector=" + name).orThrow();
        if (real) {
            var path = "/api/v1/namespaces/default/pods/keeper/proxy/";
            TestCluster.eventually(
                    "a response of the Pod with the volume",
                    TIMEOUT,
                    () -> host.kubectl("", "get", "--request-timeout=5s", "--raw", path).all(),
                    response -> response.contains("Hello from keeper"));
        }
    }

    /** Reads all data, and fails if any of it is unreadable. */
    Map<String, String> read(ModelHost withVolumes) throws IOException {
        var json =
                host.kubectl("", "get", "configmaps,secrets,pods,pvc,pv,volumesnapshots", "-o=json")
                        .orThrow();
        var data = new TreeMap<String, String>();
        for (var object : JsonMapper.shared().readTree(json).path("items")) {
            if (!text(object, "/metadata/labels/" + ModelLedger.LABEL).isEmpty()) {
                continue;
            }
            var kind = text(object, "/kind");
            var name = kind + "/" + text(object, "/metadata/name");
            boolean isData = !text(object, "/metadata/labels/data").isEmpty();
            var value = text(object, "/data/value");
            switch (kind) {
                case "PersistentVolume" ->
                        assertThat(text(object, "/spec/local/path"))
                                .as(name)
                                .startsWith(withVolumes.data + "/");
                case "PersistentVolumeClaim" ->
                        data.putAll(
                                files(
                                        name,
                                        find(
                                                withVolumes,
                                                "volumes/" + text(object, "/spec/volumeName"))));
                case "VolumeSnapshot" ->
                        data.putAll(
                                files(
                                        name,
                                        find(
                                                withVolumes,
                                                "snapshots/snapshot-"
                                                        + text(object, "/metadata/uid"))));
                case "Secret" ->
                        value =
                                new String(
                                        Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
                case "Pod" -> value = text(object, "/spec/nodeName");
                default -> {}
            }
            if (isData) {
                data.put(name, value);
            }
        }
        return data;
    }

    private static String text(JsonNode object, String pointer) {
        return object.at(pointer).asString("");
    }

    private static Map<String, String> files(String prefix, Path directory) throws IOException {
        var files = new HashMap<String, String>();
        for (var name : DataDirectoryLayout.children(directory)) {
            files.put(prefix + "/" + name, Files.readString(directory.resolve(name)));
        }
        return files;
    }

    /**
     * The container's own view, so that a write into a wrong or replaced directory is missed later.
     */
    private Path volumeOfKeeper() {
        var keeper =
                TestCluster.eventually(
                        "one keeper",
                        TIMEOUT,
                        () -> host.containers(LONG_LIVED + "keeper"),
                        found -> found.size() == 1);
        return Path.of("/proc/" + keeper.getFirst().pid(), "root/data");
    }

    Path volume(String claim) throws IOException {
        return find(
                host,
                "volumes/"
                        + host.kubectl("", "get", "pvc", claim, "-o=jsonpath={.spec.volumeName}")
                                .orThrow());
    }

    private static Path find(ModelHost host, String name) throws IOException {
        var nodes = new DataDirectoryLayout(host.data).nodeDirectories();
        return DataDirectoryLayout.children(nodes).stream()
                .map(node -> nodes.resolve(node).resolve(name))
                .filter(Files::isDirectory)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no node in " + nodes + " has " + name));
    }

    private void create(String manifest) {
        host.kubectl(manifest, "create", "--validate=false", "-f", "-").orThrow();
    }

    void await(String condition, String... objects) {
        var args =
                new ArrayList<>(
                        List.of(
                                "wait",
                                "--for=" + condition,
                                "--timeout=" + TIMEOUT.toSeconds() + "s"));
        args.addAll(List.of(objects));
        host.kubectl("", args.toArray(String[]::new)).orThrow();
    }
}
