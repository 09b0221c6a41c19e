package dev.kaptan.exploration.process;

import dev.kaptan.agent.environment.EnvironmentResolver;
import dev.kaptan.agent.environment.VariableExpansion;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.manifest.OperatorDeployment;
import dev.kaptan.helpers.UserException;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the container of the operator's Deployment would get from a kubelet. The paths of its
 * volumes are replaced by directories of this host.
 *
 * @param mounts the file or directory of this host for each path in the container
 */
record PodEnvironment(
        List<String> arguments, Map<String, String> variables, Map<String, Path> mounts) {
    static final PodEnvironment NONE = new PodEnvironment(List.of(), Map.of(), Map.of());

    /** The operator runs on this host, and must be able to bind its Pod's address. */
    private static final PodAddresses ADDRESSES =
            new PodAddresses(List.of("127.0.0.1"), List.of("127.0.0.1"));

    /** These describe the image. */
    private static final Set<String> OF_THIS_HOST =
            Set.of("PATH", "JAVA_HOME", "LD_LIBRARY_PATH", "PYTHONPATH");

    private record ClusterObjects(KubernetesClient client) implements ConfigMapAndSecretSource {
        @Override
        public @Nullable ConfigMap configMap(String namespace, String name) {
            return client.configMaps().inNamespace(namespace).withName(name).get();
        }

        @Override
        public @Nullable Secret secret(String namespace, String name) {
            return client.secrets().inNamespace(namespace).withName(name).get();
        }
    }

    /**
     * Reads the operator's Pod, and writes its volumes.
     *
     * @param volumes a new directory for them
     * @param certificates stands in for a Secret that no manifest has, as cert-manager creates it
     * @throws UserException if a variable refers to an object that does not exist
     */
    static PodEnvironment of(
            OperatorDeployment deployment,
            KubernetesClient client,
            String namespace,
            Path volumes,
            Path certificates)
            throws IOException {
        var objects = new ClusterObjects(client);
        var paths = new LinkedHashMap<String, Path>();
        var scratch = new HashSet<String>();
        for (var mount : deployment.mounts()) {
            if (mount.volume().has("emptyDir")) {
                scratch.add(mount.path());
            }
            var directory = volumes.resolve(Integer.toString(paths.size()));
            var files = files(mount.volume(), objects, namespace);
            if (files != null) {
                write(Files.createDirectories(directory), files);
                var source = within(directory, mount.subPath());
                paths.put(
                        mount.path(),
                        Files.exists(source) ? source : Files.createDirectories(source));
            } else if (mount.volume().has("secret")) {
                paths.put(mount.path(), within(certificates, mount.subPath()));
            }
        }
        var pod = client.pods().inNamespace(namespace).withName(deployment.podName()).require();
        try {
            var resources =
                    new ResourceFieldResolver(
                            () -> Map.of("cpu", new Quantity("2"), "memory", new Quantity("4Gi")));
            var variables =
                    new HashMap<>(
                            new EnvironmentResolver(objects, resources, (any, file) -> null)
                                    .of(
                                            pod,
                                            PodContainer.mainContainers(pod).getFirst(),
                                            Map.of(),
                                            ADDRESSES));
            var arguments =
                    VariableExpansion.expandAll(deployment.arguments(), variables).stream()
                            .map(each -> onThisHost(each, paths))
                            .toList();
            variables.keySet().removeAll(OF_THIS_HOST);
            variables.replaceAll((name, value) -> onThisHost(value, paths));
            variables.putIfAbsent("HOSTNAME", deployment.podName());
            paths.keySet().removeIf(each -> wouldHideFiles(each, scratch.contains(each), volumes));
            return new PodEnvironment(arguments, variables, paths);
        } catch (PodConfigException missing) {
            throw new UserException(
                    "%s: %s; add it with --setup"
                            .formatted(deployment.manifest().source(), missing.getMessage()),
                    missing);
        }
    }

    /** An {@code emptyDir} usually makes a directory such as {@code /tmp} writable. */
    private static boolean wouldHideFiles(String target, boolean emptyDir, Path own) {
        return !target.startsWith("/")
                || own.startsWith(target)
                || Path.of("").toAbsolutePath().startsWith(target)
                || (emptyDir && Files.exists(Path.of(target)));
    }

    /** Returns the content of a volume by file name, or null if it is unknown. */
    private static @Nullable Map<String, byte[]> files(
            JsonNode volume, ClusterObjects objects, String namespace) {
        var files = new HashMap<String, byte[]>();
        var map =
                volume.has("configMap")
                        ? objects.configMap(namespace, Json.text(volume, "configMap", "name"))
                        : null;
        var secret =
                volume.has("secret")
                        ? objects.secret(namespace, Json.text(volume, "secret", "secretName"))
                        : null;
        if (map != null) {
            map.getData()
                    .forEach((key, text) -> files.put(key, text.getBytes(StandardCharsets.UTF_8)));
        } else if (secret != null) {
            secret.getData()
                    .forEach((key, encoded) -> files.put(key, Base64.getDecoder().decode(encoded)));
        }
        var items = Json.objectsAt(volume, map != null ? "configMap" : "secret", "items");
        if (!items.isEmpty()) {
            var byKey = Map.copyOf(files);
            files.clear();
            items.stream()
                    .filter(each -> byKey.containsKey(Json.text(each, "key")))
                    .forEach(each ->
                            files.put(Json.text(each, "path"), byKey.get(Json.text(each, "key"))));
        }
        return files.isEmpty() && !volume.has("emptyDir") ? null : files;
    }

    private static void write(Path directory, Map<String, byte[]> files) throws IOException {
        for (var file : files.entrySet()) {
            var target = within(directory, file.getKey());
            Files.createDirectories(target.resolveSibling(""));
            Files.write(target, file.getValue());
        }
    }

    private static Path within(Path volume, String path) {
        var resolved = volume.toAbsolutePath().resolve(path).normalize();
        if (!resolved.startsWith(volume.toAbsolutePath().normalize())) {
            throw new UserException(
                    "the path %s in a volume must be relative, without '..'".formatted(path));
        }
        return resolved;
    }

    /** Translates a value, or an option's value, that is a path in a volume. */
    static String onThisHost(String text, Map<String, Path> paths) {
        int start = text.startsWith("-") ? text.indexOf('=') + 1 : 0;
        var path = text.substring(start);
        return paths.entrySet().stream()
                .filter(each ->
                        !each.getKey().isEmpty() && (path + "/").startsWith(each.getKey() + "/"))
                .max(Comparator.comparingInt(each -> each.getKey().length()))
                .map(each ->
                        text.substring(0, start)
                                + each.getValue()
                                + path.substring(each.getKey().length()))
                .orElse(text);
    }
}
