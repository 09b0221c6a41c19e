package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.http.EngineHttpException;
import dev.kaptan.runtime.tar.SpooledArchive;
import dev.kaptan.service.Sha256;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reads directories of a Docker engine's machine, as the read-only mounts of a container that never
 * starts.
 */
final class EngineFiles implements AutoCloseable {

    private static final String LABEL = "kaptan.dev/image-reader";
    private static final String MOUNTS = "/.kaptan/";
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(10);

    private final DockerEngineClient engine;
    private final List<String> directories;
    private final Path work;
    private final String container;

    /**
     * @param image any image of the engine
     * @param work gets what is read
     * @throws dev.kaptan.runtime.ContainerRuntimeException if a directory does not exist
     */
    EngineFiles(DockerEngineClient engine, String image, List<String> directories, Path work) {
        this.engine = engine;
        this.directories = directories;
        this.work = work;
        var mounts =
                IntStream.range(0, directories.size())
                        .mapToObj(i ->
                                new Mount()
                                        .withType(MountType.BIND)
                                        .withSource(directories.get(i))
                                        .withTarget(MOUNTS + i)
                                        .withReadOnly(true))
                        .toList();
        container =
                DockerExceptionTranslator.translated(
                        Kind.OTHER,
                        () -> {
                            removeAbandoned();
                            return engine.commands()
                                    .createContainerCmd(image)
                                    .withEntrypoint("/never-started")
                                    .withLabels(Map.of(LABEL, ""))
                                    .withHostConfig(
                                            new HostConfig()
                                                    .withNetworkMode("none")
                                                    .withMounts(mounts))
                                    .exec()
                                    .getId();
                        });
    }

    /** Removes the containers of readers that were killed, which would keep their images. */
    private void removeAbandoned() {
        var all =
                engine.commands()
                        .listContainersCmd()
                        .withShowAll(true)
                        .withLabelFilter(List.of(LABEL))
                        .exec();
        for (var each : all) {
            if (Instant.ofEpochSecond(each.getCreated())
                    .isBefore(Instant.now().minus(ABANDONED_AFTER))) {
                new ContainerRemover(engine).remove(each.getId());
            }
        }
    }

    /** Returns a copy of a file below one of the directories. */
    Path file(String directory, String path) throws IOException {
        return fetch(directory, path).file(path.substring(path.lastIndexOf('/') + 1));
    }

    /** Like {@link #file}, for a file whose SHA-256 is known. */
    Path blob(String directory, String path, String digest) throws IOException {
        return verified(file(directory, path), digest);
    }

    /** Returns the file if it has that digest. */
    static Path verified(Path file, String digest) throws IOException {
        if (!digest.equals("sha256:" + Sha256.hexOfFile(file))) {
            throw new IOException("the engine's files do not have the digest " + digest);
        }
        return file;
    }

    /** Returns a copy of all files of one of the directories. */
    SpooledArchive tree(String directory) throws IOException {
        return fetch(directory, ".");
    }

    private SpooledArchive fetch(String directory, String path) throws IOException {
        var inside = MOUNTS + directories.indexOf(directory) + "/" + path;
        var target =
                "/containers/%s/archive?path=%s"
                        .formatted(container, URLEncoder.encode(inside, StandardCharsets.UTF_8));
        try (var archive = engine.http().stream("GET", target)) {
            return new SpooledArchive(
                    new BufferedInputStream(archive.in(), 1 << 16),
                    Files.createTempDirectory(work, "files"));
        } catch (EngineHttpException e) {
            throw new IOException("the engine cannot read " + directory + "/" + path, e);
        }
    }

    @Override
    public void close() {
        new ContainerRemover(engine).remove(container);
    }
}
