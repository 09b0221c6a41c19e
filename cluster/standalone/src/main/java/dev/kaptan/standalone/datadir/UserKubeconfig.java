package dev.kaptan.standalone.datadir;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.platform.UserDirectories;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.representer.Representer;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The user's kubeconfig file. Kaptan's entries refer to certificates by path, so they stay valid
 * when the certificates are renewed.
 */
public record UserKubeconfig(Path file) {

    private static final List<String> SECTIONS = List.of("clusters", "users", "contexts");

    /**
     * Returns the file that kubectl would modify: the first existing file in {@code KUBECONFIG}, or
     * the last one if none exists. The default is {@code ~/.kube/config}. Files in Kaptan data
     * directories are skipped.
     *
     * @param variable the value of {@code KUBECONFIG}, or null
     */
    public static UserKubeconfig find(@Nullable String variable, Path home) {
        var files =
                Arrays.stream(Objects.requireNonNullElse(variable, "").split(File.pathSeparator))
                        .filter(entry -> !entry.isEmpty())
                        .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                        .filter(entry -> !DataDirectoryLayout.isClusterFile(entry))
                        .toList();
        return new UserKubeconfig(
                files.stream()
                        .filter(Files::exists)
                        .findFirst()
                        .orElse(files.isEmpty() ? home.resolve(".kube/config") : files.getLast()));
    }

    /**
     * Adds or replaces the cluster's entries and selects its context.
     *
     * @return the name of the context
     * @throws UserException if the file is not a kubeconfig; it is left unchanged
     */
    public String merge(DataDirectoryLayout cluster) throws IOException {
        var own = read(cluster.kubeconfig());
        var server =
                Objects.requireNonNull(
                        field(entries(own, "clusters").getFirst(), "cluster", "server"));
        var preferred = String.valueOf(own.get("current-context"));
        return update(config -> {
            removeEntries(config, cluster);
            var name = preferred;
            for (int i = 2; isTaken(config, name); i++) {
                name = preferred + "-" + i;
            }
            var credentials = cluster.pki().resolve("clients/kubeconfig");
            add(
                    config,
                    "cluster",
                    name,
                    Map.of(
                            "server",
                            server,
                            "certificate-authority",
                            cluster.caCertificate().toString()));
            add(
                    config,
                    "user",
                    name,
                    Map.of(
                            "client-certificate",
                            credentials + ".crt",
                            "client-key",
                            credentials + ".key"));
            add(
                    config,
                    "context",
                    name,
                    Map.of("cluster", name, "user", name, "namespace", "default"));
            config.putIfAbsent("apiVersion", "v1");
            config.putIfAbsent("kind", "Config");
            config.put("current-context", name);
            return name;
        });
    }

    /** Returns whether {@link #merge} has added the cluster with its present name and address. */
    private boolean isCurrentFor(DataDirectoryLayout cluster) throws IOException {
        var own = read(cluster.kubeconfig());
        var server = field(entries(own, "clusters").getFirst(), "cluster", "server");
        var names = Pattern.quote(String.valueOf(own.get("current-context"))) + "(-\\d+)?";
        return Files.exists(file)
                && entries(read(file), "clusters").stream()
                        .anyMatch(entry ->
                                isOf(cluster, entry)
                                        && name(entry).matches(names)
                                        && Objects.equals(
                                                server, field(entry, "cluster", "server")));
    }

    private static boolean isOf(DataDirectoryLayout cluster, Object entry) {
        return cluster.caCertificate()
                .toString()
                .equals(field(entry, "cluster", "certificate-authority"));
    }

    /** Removes the entries that {@link #merge} added, and returns whether there were any. */
    public boolean remove(DataDirectoryLayout cluster) throws IOException {
        return Files.exists(file)
                && removeEntries(read(file), cluster)
                && update(config -> removeEntries(config, cluster));
    }

    private static boolean removeEntries(Map<String, Object> config, DataDirectoryLayout cluster) {
        var names =
                entries(config, "clusters").stream()
                        .filter(entry -> isOf(cluster, entry))
                        .map(UserKubeconfig::name)
                        .toList();
        for (var section : SECTIONS) {
            entries(config, section).removeIf(entry -> names.contains(name(entry)));
        }
        if (names.contains(String.valueOf(config.get("current-context")))) {
            config.put("current-context", "");
        }
        return !names.isEmpty();
    }

    private static boolean isTaken(Map<String, Object> config, String name) {
        return SECTIONS.stream()
                .flatMap(section -> entries(config, section).stream())
                .anyMatch(entry -> name(entry).equals(name));
    }

    private static void add(
            Map<String, Object> config, String kind, String name, Map<String, String> value) {
        entries(config, kind + "s")
                .add(new TreeMap<>(Map.of("name", name, kind, new TreeMap<>(value))));
    }

    /** Locks the file as client-go does, and replaces it atomically. */
    private <T> T update(Function<Map<String, Object>, T> change) throws IOException {
        var directory = Files.createDirectories(file.toAbsolutePath().getParent());
        var lock = directory.resolve(file.getFileName() + ".lock");
        try {
            Files.createFile(lock);
        } catch (FileAlreadyExistsException e) {
            throw new IOException(
                    file + " is locked by another program: try again, or delete " + lock, e);
        }
        try {
            var target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
            var config = Files.exists(target) ? read(target) : new LinkedHashMap<String, Object>();
            var result = change.apply(config);
            DurableFiles.writeKeepingOwner(target, yaml().dump(config));
            return result;
        } finally {
            DurableFiles.delete(lock); // a lock that returned after a crash would block kubectl
        }
    }

    /**
     * Creates a YAML 1.1 reader and writer, so that strings such as "on" and "010" stay quoted for
     * kubectl.
     */
    private static Yaml yaml() {
        var loading = new LoaderOptions();
        loading.setCodePointLimit(Integer.MAX_VALUE);
        var dumping = new DumperOptions();
        dumping.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        dumping.setSplitLines(false);
        return new Yaml(new SafeConstructor(loading), new Representer(dumping), dumping, loading);
    }

    private static Map<String, Object> read(Path file) throws IOException {
        try {
            Object document = yaml().load(FileLimit.MANIFEST.readString(file));
            var config = new LinkedHashMap<String, Object>();
            if (document != null) {
                ((Map<?, ?>) document)
                        .forEach((key, value) -> config.put(String.valueOf(key), value));
            }
            SECTIONS.forEach(section -> entries(config, section).forEach(UserKubeconfig::name));
            return config;
        } catch (YAMLException | ClassCastException e) {
            throw new UserException(file + " is not a valid kubeconfig, so it was not changed", e);
        }
    }

    @SuppressWarnings("unchecked") // read() checks the type of every entry
    private static List<Object> entries(Map<String, Object> config, String section) {
        return (List<Object>) config.computeIfAbsent(section, _ -> new ArrayList<>());
    }

    private static String name(@Nullable Object entry) {
        return entry == null ? "" : String.valueOf(((Map<?, ?>) entry).get("name"));
    }

    private static @Nullable String field(Object entry, String kind, String name) {
        return entry instanceof Map<?, ?> map
                        && map.get(kind) instanceof Map<?, ?> fields
                        && fields.get(name) instanceof String value
                ? value
                : null;
    }

    /** Returns the kubeconfig that kubectl uses in this process's environment. */
    public static UserKubeconfig current() {
        return find(System.getenv("KUBECONFIG"), UserDirectories.home());
    }

    /** Like {@link #merge}, and tells the user. */
    public void mergeAndReport(DataDirectoryLayout cluster) throws IOException {
        System.out.printf("Added the context %s to %s and selected it.%n", merge(cluster), file());
    }

    /**
     * Merges unless that has been done: a further start must not undo the user's choice of a
     * context.
     */
    public void mergeIfMissing(DataDirectoryLayout cluster) throws IOException {
        if (!isCurrentFor(cluster)) {
            mergeAndReport(cluster);
        }
    }
}
