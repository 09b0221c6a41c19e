package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.tar.CompressedStreams;
import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;

import org.apache.commons.io.input.TeeInputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Imports the archives of {@code docker save} and OCI archives into the embedded engine. */
public final class ImageArchiveImporter {

    private static final Logger LOG = LoggerFactory.getLogger(ImageArchiveImporter.class);

    private final EngineDirectoryLayout files;

    /**
     * @param directory the directory of the engine
     */
    public ImageArchiveImporter(Path directory) {
        this.files = new EngineDirectoryLayout(directory);
    }

    /**
     * Imports an archive, which may be compressed.
     *
     * @return the names under which Pods can use its images
     * @throws IOException with a one-line reason, also if there is no such name
     */
    public List<String> load(InputStream archive) throws IOException, InterruptedException {
        var names = new ArrayList<String>();
        var contents = copy(CompressedStreams.decompress(archive));
        for (var name : contents.names()) {
            var references = contents.referencesOf(name);
            rename(name, references);
            names.add(requireComplete(references.getFirst()));
        }
        if (names.isEmpty()) {
            throw new IOException(
                    "it has no image with a name: save the image by its name and tag, not by its"
                            + " ID");
        }
        return names;
    }

    /** Like the other method, for an image of a Docker engine. */
    public List<String> load(OuterEngine docker, String reference)
            throws IOException, InterruptedException {
        return fromDocker(docker, reference, this::load);
    }

    /** Imports an archive. */
    interface Import<T> {
        T from(InputStream archive) throws IOException, InterruptedException;
    }

    /** Imports only the layers that containerd lacks if it can, and otherwise all. */
    <T> T fromDocker(OuterEngine docker, String reference, Import<T> step)
            throws IOException, InterruptedException {
        var work = Files.createTempDirectory("kaptan-import");
        try {
            var changes = docker.saveChanges(reference, this::sizeOfBlob, work);
            if (changes != null) {
                try (var archive = Files.newInputStream(changes)) {
                    return step.from(archive);
                }
            }
        } catch (IOException | ContainerRuntimeException e) {
            LOG.debug("Copying all layers of {}", reference, e);
        } finally {
            FileTrees.delete(work);
        }
        try (var archive = docker.save(reference)) {
            return step.from(archive.in());
        }
    }

    private @Nullable Long sizeOfBlob(String digest) throws IOException {
        var blob = files.blob(digest);
        return Files.isRegularFile(blob) ? Files.size(blob) : null;
    }

    /** containerd also imports an index that has no image for this platform. */
    private String requireComplete(String name) throws IOException {
        if (ctr("images", "check", "name==\"" + name + "\"").stream()
                .noneMatch(line -> line.contains(" complete ("))) {
            throw new IOException(
                    "it lacks the files of %s for linux/%s: build or pull the image with that --platform"
                            .formatted(
                                    name,
                                    GoArchitectures.architecture(System.getProperty("os.arch"))));
        }
        return name;
    }

    /** Streams an uncompressed archive to containerd. */
    ImageArchive copy(InputStream archive) throws IOException, InterruptedException {
        var log = Files.createTempFile("kaptan-import", ".log");
        var builder =
                new ProcessBuilder(files.ctrCommand("images", "import", "-"))
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(log.toFile());
        builder.environment().putAll(EngineDirectoryLayout.CTR_VARIABLES);
        var ctr = builder.start();
        try {
            ImageArchive contents = null;
            IOException broken = null;
            try (var toContainerd = ctr.getOutputStream()) {
                var tee =
                        new BufferedInputStream(new TeeInputStream(archive, toContainerd), 1 << 16);
                contents = ImageArchive.read(tee);
                tee.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                broken = e; // harmless after the last entry, because ctr need not read the padding
            }
            var reasons = new ArrayList<String>();
            if (contents == null && broken != null) {
                reasons.add(String.valueOf(broken.getMessage()));
            }
            if (ctr.waitFor() != 0) {
                var lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
                reasons.add(new ProcessResult(ctr.exitValue(), lines).reason());
            }
            if (contents == null || !reasons.isEmpty()) {
                throw new IOException(String.join("; ", reasons), broken);
            }
            return contents;
        } finally {
            ctr.destroy();
            Files.delete(log);
        }
    }

    /** Replaces an image's name with long forms, which are the only ones that the CRI looks for. */
    void rename(String name, List<String> references) throws IOException {
        for (var reference : references) {
            if (!reference.equals(name)) {
                ctr("images", "tag", "--force", name, reference);
            }
        }
        if (!references.contains(name)) {
            ctr("images", "remove", name);
        }
    }

    private List<String> ctr(String... arguments) throws IOException {
        var result =
                Program.of(files.ctrCommand(arguments))
                        .environment(EngineDirectoryLayout.CTR_VARIABLES)
                        .run();
        if (!result.succeeded()) {
            throw new IOException(result.reason());
        }
        return result.lines();
    }
}
