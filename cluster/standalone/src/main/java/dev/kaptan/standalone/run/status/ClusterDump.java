package dev.kaptan.standalone.run.status;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.Platform;

import io.fabric8.kubernetes.client.KubernetesClient;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes a cluster's logs, Events and objects into files that only their owner can read. It leaves
 * out Secrets, keys, login links and the audit log, and goes on past whatever is broken.
 */
public final class ClusterDump {
    private static final String PROBLEMS = "problems.txt";

    private final DataDirectoryLayout cluster;
    private final Path target;
    private final List<String> problems = new ArrayList<>();

    private interface Step {
        void run() throws IOException;
    }

    private ClusterDump(DataDirectoryLayout cluster, Path target) {
        this.cluster = cluster;
        this.target = target;
    }

    /**
     * Returns what could not be exported, which {@code problems.txt} also lists.
     *
     * @throws IOException if the directory cannot be written
     */
    public static List<String> write(DataDirectoryLayout cluster, Path target) throws IOException {
        try (var _ = Platform.current().createPrivateFiles()) {
            Files.createDirectories(target);
            var dump = new ClusterDump(cluster, target.toAbsolutePath().normalize());
            dump.attempt("the objects", dump::writeFromApi);
            if (!dump.problems.isEmpty()) {
                dump.attempt("the Pods' log files", dump::copyPodLogs);
            }
            dump.attempt("Kaptan's logs", dump::copyOwnLogs);
            Files.write(dump.file(PROBLEMS), dump.problems);
            return dump.problems;
        }
    }

    private void attempt(String what, Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            problems.add(what + ": " + FailureMessage.of(e));
        }
    }

    private void copyOwnLogs() throws IOException {
        var engine =
                DataDirectoryLayout.children(cluster.engine()).stream()
                        .map(cluster.engine()::resolve);
        var own =
                DataDirectoryLayout.children(cluster.logs()).stream().map(cluster.logs()::resolve);
        for (var file : Stream.concat(own, engine).toList()) {
            var name = file.getFileName().toString();
            if (name.matches(".+\\.log(\\.\\d+)?") && !name.startsWith("audit")) {
                var text =
                        Files.readString(file, StandardCharsets.ISO_8859_1)
                                .replaceAll("#code=\\S+", "#code=");
                Files.writeString(file("kaptan", name), text, StandardCharsets.ISO_8859_1);
            }
        }
    }

    /** Docker keeps the logs of its containers itself. */
    private void copyPodLogs() throws IOException {
        for (var node : DataDirectoryLayout.children(cluster.nodeDirectories())) {
            var logs = cluster.nodeDirectories().resolve(node).resolve("logs");
            try (var files = Files.isDirectory(logs) ? Files.walk(logs) : Stream.<Path>empty()) {
                for (var log :
                        files.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS))
                                .toList()) {
                    try (var copy =
                            Files.newOutputStream(
                                    file("nodes", node, logs.relativize(log).toString()))) {
                        attempt(log.toString(), () -> Files.copy(log, copy));
                    }
                }
            }
        }
    }

    private void writeFromApi() {
        try (var client = ApiClientFactory.client(cluster.kubeconfig())) {
            var groups = get(client, "/apis").path("groups");
            attempt("v1", () -> writeGroup(client, "/api/v1", "core"));
            for (var group : groups) {
                var version = Json.text(group, "preferredVersion", "groupVersion");
                attempt(
                        version,
                        () -> writeGroup(client, "/apis/" + version, Json.text(group, "name")));
            }
        }
    }

    private void writeGroup(KubernetesClient client, String path, String group) {
        for (var resource : get(client, path).path("resources")) {
            var name = Json.text(resource, "name");
            var list = path + "/" + name;
            if (Json.strings(resource.path("verbs")).contains("watch")
                    && !list.equals("/api/v1/secrets")) {
                attempt(list, () -> writeList(client, list, group, name));
            }
        }
    }

    private void writeList(KubernetesClient client, String path, String group, String name)
            throws IOException {
        var list = get(client, path);
        var items = list.path("items");
        if (!items.isEmpty()) {
            Files.writeString(file("objects", group, name + ".json"), list.toPrettyString());
        }
        if (path.equals("/api/v1/events")) {
            Files.write(
                    file("events.txt"),
                    items.valueStream()
                            .map(ClusterDump::line)
                            .sorted(Comparator.naturalOrder())
                            .toList());
        } else if (path.equals("/api/v1/pods")) {
            items.forEach(pod -> writeLogs(client, pod));
        }
    }

    private static String line(JsonNode event) {
        var last = Json.text(event, "lastTimestamp");
        return "%s %s %s %s/%s/%s: %s"
                .formatted(
                        last.isEmpty() ? Json.text(event, "metadata", "creationTimestamp") : last,
                        Json.text(event, "type"),
                        Json.text(event, "reason"),
                        Json.text(event, "metadata", "namespace"),
                        Json.text(event, "involvedObject", "kind"),
                        Json.text(event, "involvedObject", "name"),
                        Json.text(event, "message"));
    }

    private void writeLogs(KubernetesClient client, JsonNode pod) {
        for (var list :
                List.of(
                        "initContainerStatuses",
                        "containerStatuses",
                        "ephemeralContainerStatuses")) {
            for (var container : Json.at(pod, "status", list)) {
                boolean waits = container.path("state").has("waiting");
                if (!waits) {
                    writeLog(client, pod, Json.text(container, "name"), false);
                }
                if (container.path("lastState").has("terminated")) {
                    writeLog(client, pod, Json.text(container, "name"), true);
                }
            }
        }
    }

    private void writeLog(
            KubernetesClient client, JsonNode pod, String container, boolean previous) {
        var namespace = Json.text(pod, "metadata", "namespace");
        var name = Json.text(pod, "metadata", "name");
        var path =
                "/api/v1/namespaces/%s/pods/%s/log?timestamps=true&container=%s&previous=%s"
                        .formatted(namespace, name, container, previous);
        attempt(
                "the log of %s/%s/%s".formatted(namespace, name, container),
                () ->
                        Files.writeString(
                                file(
                                        "pods",
                                        namespace,
                                        name,
                                        container + (previous ? ".previous.log" : ".log")),
                                Objects.requireNonNullElse(client.raw(path), "")));
    }

    private static JsonNode get(KubernetesClient client, String path) {
        var body = client.raw(path);
        return body == null ? MissingNode.getInstance() : Json.parse(body);
    }

    /** An extension server chooses the names of its resources. */
    private Path file(String... names) throws IOException {
        var file = target.resolve(String.join("/", names)).normalize();
        if (!file.startsWith(target)) {
            throw new IOException(String.join("/", names) + " is not a file name");
        }
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file); // an earlier file would keep its mode
        return file;
    }
}
