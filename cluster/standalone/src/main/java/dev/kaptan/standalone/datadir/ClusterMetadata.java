package dev.kaptan.standalone.datadir;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * The values that Kaptan has chosen or allocated for a cluster, saved in {@code metadata.yaml}. The
 * cluster's data depends on them, so they are kept apart from the user-editable {@link
 * ClusterConfig}.
 *
 * @param name the value of {@code --name}
 * @param engine {@link #SIMULATED}, {@link #EMBEDDED}, the address of the Docker engine last used,
 *     or {@code container+} and the address of the engine that runs the cluster's container
 * @param serviceCidr the Service IP range
 * @param storeMembers the store's member count
 * @param storeBasePort the API port from which the members' peer ports were derived
 * @param podCidr the Pod IP range, if the engine does not choose it
 * @param nodeName the name that {@code kaptan init} gave to this host's node
 * @param ipFamily {@code ipv6} or {@code dual}; null for IPv4
 */
public record ClusterMetadata(
        @Nullable String name,
        @Nullable String engine,
        @Nullable String serviceCidr,
        @Nullable Integer storeMembers,
        @Nullable Integer storeBasePort,
        @Nullable String podCidr,
        @Nullable String nodeName,
        @Nullable String ipFamily) {

    public static final String SIMULATED = "simulated";
    public static final String EMBEDDED = "embedded";

    public static final String CONTAINER = "container";

    private static final String IN_CONTAINER = CONTAINER + "+";

    static final String NAME = "metadata.yaml";

    private static final ClusterMetadata EMPTY =
            new ClusterMetadata(null, null, null, null, null, null, null, null);

    private static final String HEADER = "# Written by Kaptan. The options are in config.yaml.\n";

    /**
     * Reads the metadata of a data directory; every value is null if there is no file.
     *
     * @throws StartupException if it is unreadable or malformed
     */
    public static ClusterMetadata read(Path dataDirectory) {
        var file = dataDirectory.resolve(NAME);
        try {

            return Files.exists(file)
                    ? parse(FlatYaml.parse(FileLimit.SETTINGS.readString(file)))
                    : EMPTY;
        } catch (AccessDeniedException e) {
            throw new StartupException("cannot read " + FileErrors.message(e), e);
        } catch (IllegalArgumentException | FileSystemException e) {
            throw new StartupException(
                    "cannot read %s: %s; restore it, or delete it before a reset or restore"
                            .formatted(file, FileErrors.reason(e)),
                    e);
        } catch (IOException e) {
            throw new StartupException(
                    "cannot read %s: %s".formatted(file, FileErrors.message(e)), e);
        }
    }

    /**
     * Applies a change to the metadata, and replaces the file atomically if the result differs.
     *
     * @throws StartupException if the file cannot be read or written
     */
    public static synchronized void update(
            Path dataDirectory, UnaryOperator<ClusterMetadata> change) {
        var before = read(dataDirectory);
        var after = change.apply(before);
        try {
            if (!after.equals(before)) {

                after.write(dataDirectory);
            }
        } catch (IOException e) {
            throw new StartupException(DataDirectoryMarker.unwritableMessage(dataDirectory, e), e);
        }
    }

    private static ClusterMetadata parse(Map<String, @Nullable String> values) {
        var members = values.get("store-members");
        var port = values.get("store-base-port");
        return new ClusterMetadata(
                values.get("name"),
                values.get("engine"),
                values.get("service-cidr"),
                members == null ? null : Integer.valueOf(members),
                port == null ? null : Integer.valueOf(port),
                values.get("pod-cidr"),
                values.get("node-name"),
                values.get("ip-family"));
    }

    private void write(Path dataDirectory) throws IOException {
        var values = new LinkedHashMap<String, @Nullable Object>();
        values.put("name", name);
        values.put("node-name", nodeName);
        values.put("engine", engine);
        values.put("ip-family", ipFamily);
        values.put("service-cidr", serviceCidr);
        values.put("pod-cidr", podCidr);
        values.put("store-members", storeMembers);
        values.put("store-base-port", storeBasePort);
        values.values().removeIf(Objects::isNull);
        DurableFiles.write(dataDirectory.resolve(NAME), HEADER + FlatYaml.render(values));
    }

    public boolean isSimulated() {
        return SIMULATED.equals(engine);
    }

    /**
     * Returns the address of the Docker engine last used; null if the last engine was not Docker.
     */
    public @Nullable String dockerHost() {
        return isSimulated() || EMBEDDED.equals(engine) || outerEngine() != null ? null : engine;
    }

    /** Returns the address of the engine that runs the cluster's container; null if it has none. */
    public @Nullable String outerEngine() {
        return engine != null && engine.startsWith(IN_CONTAINER)
                ? engine.substring(IN_CONTAINER.length())
                : null;
    }

    public ClusterMetadata withOuterEngine(String address) {
        return withEngine(IN_CONTAINER + address);
    }

    public ClusterMetadata withName(String name) {
        return new ClusterMetadata(
                name,
                engine,
                serviceCidr,
                storeMembers,
                storeBasePort,
                podCidr,
                nodeName,
                ipFamily);
    }

    public ClusterMetadata withEngine(@Nullable String engine) {
        return new ClusterMetadata(
                name,
                engine,
                serviceCidr,
                storeMembers,
                storeBasePort,
                podCidr,
                nodeName,
                ipFamily);
    }

    public ClusterMetadata withServiceCidr(@Nullable String serviceCidr) {
        return new ClusterMetadata(
                name,
                engine,
                serviceCidr,
                storeMembers,
                storeBasePort,
                podCidr,
                nodeName,
                ipFamily);
    }

    public ClusterMetadata withStore(int members, @Nullable Integer basePort) {
        return new ClusterMetadata(
                name, engine, serviceCidr, members, basePort, podCidr, nodeName, ipFamily);
    }

    public ClusterMetadata withNodeName(String nodeName) {
        return new ClusterMetadata(
                name,
                engine,
                serviceCidr,
                storeMembers,
                storeBasePort,
                podCidr,
                nodeName,
                ipFamily);
    }

    public ClusterMetadata withPodCidr(@Nullable String podCidr) {
        return new ClusterMetadata(
                name,
                engine,
                serviceCidr,
                storeMembers,
                storeBasePort,
                podCidr,
                nodeName,
                ipFamily);
    }

    public ClusterMetadata withIpFamily(@Nullable String ipFamily) {
        return new ClusterMetadata(
                name,
                engine,
                serviceCidr,
                storeMembers,
                storeBasePort,
                podCidr,
                nodeName,
                ipFamily);
    }
}
