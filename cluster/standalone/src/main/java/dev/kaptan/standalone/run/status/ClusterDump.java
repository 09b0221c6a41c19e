package dev.kaptan.standalone.run.status;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.connect.StreamedResponse;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.Platform;

import io.fabric8.kubernetes.client.KubernetesClient;

import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes a cluster's logs, Events and objects into files that only their owner can read. It leaves
 * out Secrets, keys, login links and the audit log, and goes on past whatever is broken. Logs and
 * lists pass through it as streams.
 */
public final class ClusterDump {
    private static final String PROBLEMS = "problems.txt";
    private static final Pattern LOGIN_CODE = Pattern.compile("#code=\\S+");
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    private static final JsonMapper LISTS =
            JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .build();

    private final DataDirectoryLayout cluster;
    private final Path target;
    private final List<String> problems = new ArrayList<>();

    private interface Step {
        void run() throws IOException;
    }

    private record Log(String namespace, String pod, String container, boolean previous) {}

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
                copyWithoutLoginCodes(file, file("kaptan", name));
            }
        }
    }

    private static void copyWithoutLoginCodes(Path log, Path copy) throws IOException {
        try (var in = Files.newBufferedReader(log, StandardCharsets.ISO_8859_1);
                var out = Files.newBufferedWriter(copy, StandardCharsets.ISO_8859_1)) {
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                out.append(LOGIN_CODE.matcher(line).replaceAll("#code=")).append('\n');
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
        var events = new ArrayList<String>();
        var logs = new ArrayList<Log>();
        Consumer<JsonNode> onItem =
                switch (path) {
                    case "/api/v1/events" -> event -> events.add(line(event));
                    case "/api/v1/pods" -> pod -> logs.addAll(logsOf(pod));
                    default -> _ -> {};
                };
        try (var list = open(client, path, "application/json")) {
            var file = file("objects", group, name + ".json");
            if (copyList(list, file, onItem) == 0) {
                Files.delete(file);
                if (DataDirectoryLayout.children(file.resolveSibling("")).isEmpty()) {
                    Files.delete(file.resolveSibling(""));
                }
            }
        }
        if (path.equals("/api/v1/events")) {
            events.sort(Comparator.naturalOrder());
            Files.write(file("events.txt"), events);
        }
        for (var log : logs) {
            attempt(
                    "the log of %s/%s/%s".formatted(log.namespace(), log.pod(), log.container()),
                    () -> writeLog(client, log));
        }
    }

    /** Indents a list, and returns the number of its items. */
    private static long copyList(InputStream list, Path file, Consumer<JsonNode> onItem) {
        long count = 0;
        try (var in = LISTS.createParser(list);
                var out = LISTS.createGenerator(file, JsonEncoding.UTF8)) {
            while (in.nextToken() != null) {
                out.copyCurrentEvent(in);
                if (in.hasToken(JsonToken.START_ARRAY)
                        && in.streamReadContext().getNestingDepth() == 2
                        && "items".equals(in.currentName())) {
                    for (; in.nextToken() != JsonToken.END_ARRAY; count++) {
                        JsonNode item = LISTS.readTree(in);
                        onItem.accept(item);
                        out.writeTree(item);
                    }
                    out.writeEndArray();
                }
            }
        }
        return count;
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

    private static List<Log> logsOf(JsonNode pod) {
        var namespace = Json.text(pod, "metadata", "namespace");
        var name = Json.text(pod, "metadata", "name");
        var logs = new ArrayList<Log>();
        for (var list :
                List.of(
                        "initContainerStatuses",
                        "containerStatuses",
                        "ephemeralContainerStatuses")) {
            for (var container : Json.at(pod, "status", list)) {
                boolean waits = container.path("state").has("waiting");
                if (!waits) {
                    logs.add(new Log(namespace, name, Json.text(container, "name"), false));
                }
                if (container.path("lastState").has("terminated")) {
                    logs.add(new Log(namespace, name, Json.text(container, "name"), true));
                }
            }
        }
        return logs;
    }

    private void writeLog(KubernetesClient client, Log log) throws IOException {
        var path =
                "/api/v1/namespaces/%s/pods/%s/log?timestamps=true&container=%s&previous=%s"
                        .formatted(log.namespace(), log.pod(), log.container(), log.previous());
        var name = log.container() + (log.previous() ? ".previous.log" : ".log");
        try (var content = open(client, path, "*/*")) {
            Files.copy(content, file("pods", log.namespace(), log.pod(), name));
        }
    }

    /** What has been deleted meanwhile is empty. */
    private static InputStream open(KubernetesClient client, String path, String accept)
            throws IOException {
        try {
            var response = StreamedResponse.get(client, path, accept, READ_TIMEOUT);
            if (response.isSuccessful()) {
                return response.body();
            }
            var text = response.errorText();
            if (response.code() == HttpURLConnection.HTTP_NOT_FOUND) {
                return InputStream.nullInputStream();
            }
            throw new IOException("status " + response.code() + ": " + text.strip());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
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
