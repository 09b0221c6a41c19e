package dev.kaptan.standalone.engine;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.runtime.embedded.ImageArchive;
import dev.kaptan.runtime.embedded.ImageArchiveImporter;
import dev.kaptan.runtime.tar.CompressedStreams;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives the engine of a cluster an image from an archive, or from the user's Docker engine.
 *
 * @param engine runs, and is not simulated
 */
public record ImageLoader(Path dataDirectory, NodeEngine engine) {

    /** Returns whether an argument names a file, which may be a pipe, rather than an image. */
    public static boolean isFile(String source) {
        var path = Path.of(source);
        return Files.exists(path) && !Files.isDirectory(path);
    }

    /**
     * Returns the names under which Pods can use the images.
     *
     * @throws IOException with a one-line reason
     */
    public List<String> load(String source) throws IOException, InterruptedException {
        if (isFile(source)) {
            try (var content = new FileInputStream(source)) {
                return load(content);
            }
        }
        var address = DockerEndpointFinder.current().address();
        boolean shared = engine instanceof NodeEngine.Docker own && own.host().equals(address);
        try (var docker = new OuterEngine(address)) {
            if (!shared && has(docker, source)) {
                return load(docker, source);
            }
        }
        try (var images = ClusterImages.open(dataDirectory, engine)) {
            return images.find(source).names();
        } catch (IllegalArgumentException | ContainerRuntimeException absent) {
            throw new IOException(
                    "it is neither a file nor an image of the Docker engine at " + address, absent);
        }
    }

    private static boolean has(OuterEngine docker, String name) {
        try {
            return docker.image(name) != null;
        } catch (ContainerRuntimeException noEngineOrInvalidName) {
            return false;
        }
    }

    private List<String> load(OuterEngine source, String name)
            throws IOException, InterruptedException {
        if (!(engine instanceof NodeEngine.Docker)) {
            return importer().load(source, name);
        }
        try (var image = source.save(name)) {
            return load(image.in());
        }
    }

    private ImageArchiveImporter importer() {
        return new ImageArchiveImporter(EngineSelector.directory(dataDirectory));
    }

    private List<String> load(InputStream archive) throws IOException, InterruptedException {
        if (engine instanceof NodeEngine.Docker own) {
            try (var docker = new OuterEngine(own.host())) {
                return loadInto(docker, archive);
            }
        }
        return importer().load(archive);
    }

    /** Docker reports a broken archive only in the body of a successful response. */
    private static List<String> loadInto(OuterEngine docker, InputStream archive)
            throws IOException {
        var copy = Files.createTempFile("kaptan-image", ".tar");
        try {
            try (var out = Files.newOutputStream(copy)) {
                CompressedStreams.decompress(archive).transferTo(out);
            }
            try (var first = new BufferedInputStream(Files.newInputStream(copy));
                    var second = Files.newInputStream(copy)) {
                var names = List.copyOf(ImageArchive.read(first).names());
                docker.load(second);
                if (names.isEmpty() || !names.stream().allMatch(name -> has(docker, name))) {
                    throw new IOException("it has no complete image with a name");
                }
                return names;
            }
        } finally {
            Files.delete(copy);
        }
    }
}
