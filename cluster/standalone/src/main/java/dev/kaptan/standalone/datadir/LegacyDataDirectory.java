package dev.kaptan.standalone.datadir;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A data directory of an earlier format. Builds that predate the marker file accepted any
 * directory, so it may contain user files under names that Kaptan now owns.
 */
record LegacyDataDirectory(Path directory) {

    /** A directory with a {@code lock} file and any of these files is a legacy data directory. */
    private static final List<String> SIGNATURES =
            List.of("service-cidr", "state-members", "joined", "pki/clients/kubeconfig.crt");

    /**
     * The entries that a legacy data directory may contain if its cluster never started
     * successfully.
     */
    private static final Set<String> LEFTOVERS =
            Set.of(
                    "engine",
                    "lock",
                    "logs",
                    "manifests",
                    "name",
                    "ports",
                    "run",
                    "service-cidr",
                    "simulated");

    /** The patterns of the file names that earlier builds created, by subdirectory. */
    private static final Map<String, String> CONTENT =
            Map.of(
                    "logs",
                    "(kaptan|stdout|build|train|audit(-\\d.*)?)\\.log(\\.\\d)?",
                    "run",
                    "kaptan\\.pid|progress|paused|(ready|store|manifests)(\\.new)?");

    /**
     * Maps subdirectory names to entries that prove that Kaptan created the subdirectory. An empty
     * subdirectory needs no proof.
     */
    private static final Map<String, List<String>> EVIDENCE =
            Map.of(
                    "engine", List.of("config.toml", "cluster-cidr", "named"),
                    "pki", List.of("ca.crt"),
                    "state", List.of("lock", "cluster-token"));

    boolean isRecognized() throws IOException {
        if (has("lock") && SIGNATURES.stream().anyMatch(this::has)) {
            return true;
        }
        var names = new HashSet<>(DataDirectoryLayout.children(directory));
        names.removeAll(DataDirectoryLayout.ALLOWED_BEFORE_FIRST_START);
        return names.contains("logs")
                && LEFTOVERS.containsAll(names)
                && !Files.isDirectory(directory.resolve("manifests"))
                && unknownIn("run").isEmpty()
                && conflicts().isEmpty();
    }

    /**
     * Saves the options inferred from the legacy files, and writes the marker file.
     *
     * @throws IllegalArgumentException if a later reset would delete a user's file
     */
    void migrate() throws IOException {
        var conflicts = conflicts();
        if (!conflicts.isEmpty()) {
            throw new IllegalArgumentException(
                    ("%s contains a cluster from an earlier build, and also %s, which Kaptan did"
                                    + " not create: move that out of the directory, then try again")
                            .formatted(directory, String.join(", ", conflicts)));
        }
        new ConfigFile(directory).write(config());
        DataDirectoryMarker.mark(directory, DataDirectoryMarker.FIRST_VERSION);
        delete("ports", "manifests", "cluster-id");
    }

    /** Moves the legacy metadata files into {@code metadata.yaml}. Safe to repeat after a crash. */
    void migrateMetadata() throws IOException {
        ClusterMetadata.read(directory).write(directory);
        delete("name", "simulated", "docker-host", "engine/named", "service-cidr", "state-members");
    }

    ClusterMetadata metadata() throws IOException {
        var metadata =
                new ClusterMetadata(line("name"), engine(), line("service-cidr"), null, null, null);
        var store = line("state-members");
        if (store == null) {
            return metadata;
        }
        var fields = store.split(" ", 2);
        return metadata.withStore(
                Integer.parseInt(fields[0]), fields.length > 1 ? Integer.valueOf(fields[1]) : null);
    }

    private @Nullable String engine() throws IOException {
        if (has("simulated")) {
            return ClusterMetadata.SIMULATED;
        }
        var dockerHost = line("docker-host");
        return dockerHost == null && has("engine/named") ? ClusterMetadata.EMBEDDED : dockerHost;
    }

    private @Nullable String line(String file) throws IOException {
        var line = text(file).strip();
        return line.isEmpty() ? null : line;
    }

    private void delete(String... files) throws IOException {
        for (var file : files) {
            if (has(file)) {
                Files.deleteIfExists(directory.resolve(file));
            }
        }
    }

    private List<String> conflicts() throws IOException {
        var conflicts = new ArrayList<>(unknownIn("logs"));
        if (has(ConfigFile.NAME) && !text(ConfigFile.NAME).startsWith(ConfigFile.HEADER)) {
            conflicts.add(ConfigFile.NAME);
        }
        if (has(ClusterMetadata.NAME)) {
            conflicts.add(ClusterMetadata.NAME);
        }
        for (var folder : EVIDENCE.entrySet()) {
            var names = DataDirectoryLayout.children(directory.resolve(folder.getKey()));
            if (!names.isEmpty() && Collections.disjoint(names, folder.getValue())) {
                conflicts.add(folder.getKey());
            }
        }
        for (var name : DataDirectoryLayout.children(directory.resolve("snapshots"))) {
            if (!name.startsWith(".") && !has("snapshots/" + name + "/state")) {
                conflicts.add("snapshots/" + name);
            }
        }
        for (var name : DataDirectoryLayout.children(directory.resolve("nodes"))) {
            if (!has("kubelet-" + name + ".conf")
                    && !text("joined").contains("node=" + name + "\n")) {
                conflicts.add("nodes/" + name);
            }
        }
        return conflicts;
    }

    private List<String> unknownIn(String folder) throws IOException {
        var known = Pattern.compile(Objects.requireNonNull(CONTENT.get(folder)));
        return DataDirectoryLayout.children(directory.resolve(folder)).stream()
                .filter(name -> !known.matcher(name).matches())
                .map(name -> folder + "/" + name)
                .toList();
    }

    /** Infers the options from the legacy files; later files override earlier ones. */
    ClusterConfig config() throws IOException {
        var flags = new EnumMap<ClusterSetting, String>(ClusterSetting.class);
        find(flags, ClusterSetting.PORT, "kubeconfig", "server: https://127\\.0\\.0\\.1:(\\d+)");
        find(flags, ClusterSetting.STATE_MEMBERS, "state-members", "^(\\d)");
        find(flags, ClusterSetting.MANIFESTS, "manifests", "^(/.*)");
        // Detect the built-in store by its client certificate's file name, as the directory may
        // have moved. Also require state/, because a kubeadm etcd uses the same file name.
        if (text("run/store").contains("/pki/apiserver-etcd-client.crt") && has("state/lock")) {
            find(flags, ClusterSetting.STATE_PORT, "run/store", "^endpoints=https://[^:]+:(\\d+)");
        } else {
            find(flags, ClusterSetting.ETCD_SERVERS, "run/store", "^endpoints=(.+)");
            find(flags, ClusterSetting.ETCD_CAFILE, "run/store", "^ca=(.+)");
            find(flags, ClusterSetting.ETCD_CERTFILE, "run/store", "^certificate=(.+)");
            find(flags, ClusterSetting.ETCD_KEYFILE, "run/store", "^key=(.+)");
        }
        find(flags, ClusterSetting.PORT, "ports", "^(\\d+) ");
        find(flags, ClusterSetting.STATE_PORT, "ports", " (\\d+)$");
        flags.put(
                ClusterSetting.NODES,
                Integer.toString(Math.max(1, new DataDirectoryLayout(directory).nodes())));
        return ClusterConfig.DEFAULTS.with(flags);
    }

    private void find(
            Map<ClusterSetting, String> flags, ClusterSetting setting, String file, String pattern)
            throws IOException {
        var found = Pattern.compile(pattern, Pattern.MULTILINE).matcher(text(file));
        if (found.find()) {
            flags.put(setting, found.group(1));
        }
    }

    private boolean has(String file) {
        return Files.isRegularFile(directory.resolve(file));
    }

    private String text(String file) throws IOException {
        return has(file)
                ? new String(Files.readAllBytes(directory.resolve(file)), StandardCharsets.UTF_8)
                : "";
    }
}
