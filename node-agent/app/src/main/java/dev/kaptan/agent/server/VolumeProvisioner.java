package dev.kaptan.agent.server;

import dev.kaptan.agent.config.EvictionProperties;
import dev.kaptan.agent.copy.AtomicVolumeCopy;
import dev.kaptan.agent.copy.ContainerPauser;
import dev.kaptan.agent.copy.VolumeCopier;
import dev.kaptan.agent.copy.VolumeCopier.BusyException;
import dev.kaptan.agent.copy.VolumeCopier.DirectoryRef;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.agent.volume.VolumeDirectoryStore;
import dev.kaptan.service.inprocess.InProcessEndpoint;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Handles {@code /volumes/NAME} and {@code /snapshots/NAME}, which the controllers call through
 * {@code nodes/proxy} to create and remove the directory of a PersistentVolume or snapshot. All
 * calls are idempotent. Copies run in the background; the response field {@code ready} is false
 * until a copy is complete.
 */
final class VolumeProvisioner implements InProcessEndpoint {

    private static final Pattern PATH = Pattern.compile("/(volumes|snapshots)/([^/]+)(/content)?");

    /** Limit on concurrent volume copies; more would only slow each other down. */
    private static final int MAX_CONCURRENT_COPIES = 4;

    private static final long COPY_THREAD_STACK_SIZE = 8 << 20;

    /**
     * How long to wait for a cancelled volume copy; shorter than the API server's response timeout.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final VolumeDirectoryStore volumes;
    private final VolumeDirectoryStore snapshots;
    private final VolumeCopier copies;

    VolumeProvisioner(
            Path data,
            VolumeDirectoryStore volumes,
            EvictionProperties eviction,
            ContainerPauser pauser) {
        var threads =
                new ThreadPoolExecutor(
                        MAX_CONCURRENT_COPIES,
                        MAX_CONCURRENT_COPIES,
                        1,
                        TimeUnit.MINUTES,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform()
                                .daemon()
                                .name("copy-", 0)
                                .stackSize(COPY_THREAD_STACK_SIZE)
                                .factory());
        threads.allowCoreThreadTimeOut(true);
        var pressure = eviction.pressure();
        this.volumes = volumes;
        snapshots = VolumeDirectoryStore.ofSnapshots(data);
        copies =
                new VolumeCopier(
                        new AtomicVolumeCopy(new PodDirectories(data), pauser),
                        threads,
                        () -> pressure.isLowOnDisk(data),
                        TIMEOUT);
    }

    void cancelCopies() {
        copies.cancelAll();
    }

    @Override
    public @Nullable Response handle(String method, URI target) {
        var path = PATH.matcher(target.getPath());
        if (!path.matches()) {
            return null;
        }
        var name = path.group(2);
        var query = new QueryParameters(target.getRawQuery());
        try {
            return switch (method
                    + " "
                    + path.group(1)
                    + Objects.requireNonNullElse(path.group(3), "")) {
                case "PUT volumes", "PUT volumes/content" -> json(createVolume(name, query));
                case "PUT snapshots" -> json(Map.of("ready", createSnapshot(name, query)));
                case "DELETE volumes" -> remove(new DirectoryRef(volumes, name));
                case "DELETE snapshots" -> remove(new DirectoryRef(snapshots, name));
                default -> Response.text(405, "Method Not Allowed");
            };
        } catch (IllegalArgumentException | IOException e) {
            return failure(e);
        }
    }

    /** The query names the {@code snapshot} to restore or the {@code volume} to clone, if any. */
    private Map<String, Object> createVolume(String name, QueryParameters query)
            throws IOException {
        var target = new DirectoryRef(volumes, name);
        var snapshot = query.first("snapshot");
        var volume = query.first("volume");
        boolean ready = true;
        if (snapshot != null) {
            ready = copies.ensureCopied(new DirectoryRef(snapshots, snapshot), target);
        } else if (volume != null) {
            ready = copies.ensureCopied(new DirectoryRef(volumes, volume), target);
        } else {
            var created = volumes.create(name);
        }
        return Map.of("path", volumes.path(name).toString(), "ready", ready);
    }

    /** Without a source {@code volume} in the query, only checks whether the snapshot exists. */
    private boolean createSnapshot(String name, QueryParameters query) throws IOException {
        var volume = query.first("volume");
        return volume == null
                ? Files.isDirectory(snapshots.path(name))
                : copies.ensureCopied(
                        new DirectoryRef(volumes, volume), new DirectoryRef(snapshots, name));
    }

    private Response remove(DirectoryRef directory) throws IOException {
        copies.remove(directory);
        return json(Map.of());
    }

    private static Response json(Map<String, ?> body) {
        return Response.json(JsonMapper.shared().writeValueAsBytes(body));
    }

    private static Response failure(Exception e) {
        var message = String.valueOf(e.getMessage());
        return switch (e) {
            case BusyException busy -> Response.text(409, message);
            case IllegalArgumentException malformed -> Response.text(400, message);
            case NoSuchFileException missing -> Response.text(404, message);
            default ->
                    Response.text(
                            500,
                            e.getClass() == IOException.class && e.getMessage() != null
                                    ? message
                                    : e.toString());
        };
    }
}
