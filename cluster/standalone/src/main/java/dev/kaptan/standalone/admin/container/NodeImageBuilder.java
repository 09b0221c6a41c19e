package dev.kaptan.standalone.admin.container;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.runtime.docker.DockerLogins;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.engine.DockerEndpointFinder;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Provides the node image of an installation, whose distribution includes the Dockerfile. */
public record NodeImageBuilder(
        OuterEngine engine, Installation installation, Consumer<String> progress) {

    /** The variable that names an image to use in place of building one. */
    private static final String OVERRIDE = "KAPTAN_NODE_IMAGE";

    /** Holds a digest of the names, sizes and times of the files that an image was built from. */
    private static final String SOURCE_LABEL = "dev.kaptan.source";

    private static final List<String> CONTEXT =
            List.of("Dockerfile", "bin", "image", "lib", "postgresql");

    /** The part of the context that is a resource in the native executable. */
    private static final List<String> EMBEDDED_CONTEXT =
            List.of("Dockerfile", "image/node-entrypoint", "image/forwarder-entrypoint");

    /** The archive for macOS has this file next to its own executable. */
    private static final String LINUX_EXECUTABLE = "kaptan-linux";

    private static final String BASE_IMAGE = "debian:13.8-slim";
    private static final Pattern SLOW_STEP = Pattern.compile("^Step (\\d+/\\d+) : RUN");
    private static final int REPORTED_LINES = 3;

    /** Returns the name of the image that {@link #build} creates. */
    public static String name() {
        return "kaptan-node:" + Installation.version();
    }

    /**
     * Returns the ID of the image for a new container, building or pulling it if necessary.
     *
     * @throws UserException if the image is for another architecture
     */
    String provide() throws IOException {
        var name = System.getenv().getOrDefault(OVERRIDE, "");
        if (name.isEmpty()) {
            name = name();
            build();
        } else if (engine.image(name) == null) {
            progress.accept("Pulling " + name);
            engine.pull(name, login(name));
        }
        var image = Objects.requireNonNull(engine.image(name));
        var architecture = engine.host().architecture();
        if (!image.architecture().equals(architecture)) {
            throw new UserException(
                    "the image %s is for %s, and the Docker engine runs on %s: remove it, or set %s to another"
                            .formatted(name, image.architecture(), architecture, OVERRIDE));
        }
        return image.id();
    }

    /** Builds the image, unless the engine has one of these files. */
    public void build() throws IOException {
        var context =
                installation.executable() == null
                        ? installation.home()
                        : unpackContext(installation.executable());
        var files = files(context);
        var source = digest(context, files);
        var previous = engine.image(name());
        if (previous != null && source.equals(previous.labels().get(SOURCE_LABEL))) {
            return;
        }
        progress.accept("Building the image " + name() + " (once per build, a few minutes)");
        var output = new StringBuilder();
        try {
            engine.build(
                    new OuterEngine.Build(
                            name(), "node", arguments(), Map.of(SOURCE_LABEL, source)),
                    TarArchives.of(context, files),
                    login(BASE_IMAGE),
                    text -> {
                        output.append(text);
                        SLOW_STEP
                                .matcher(text)
                                .results()
                                .forEach(step -> progress.accept("  step " + step.group(1)));
                    });
        } catch (ContainerRuntimeException e) {
            throw new IOException("the image cannot be built: " + reason(e, output.toString()), e);
        }
        if (previous != null
                && !previous.id().equals(Objects.requireNonNull(engine.image(name())).id())) {
            removeIfUnused(previous.id());
        }
    }

    private static @Nullable RegistryCredentials login(String image) {
        return new DockerLogins(DockerEndpointFinder.current().configFile()).forImage(image);
    }

    /** The message of a failed RUN repeats its command, and the reason is in the output. */
    private static String reason(ContainerRuntimeException failure, String output) {
        var message = String.valueOf(failure.getMessage());
        if (!message.contains("non-zero code")) {
            return message;
        }
        var lines =
                output.replaceAll("\u001b\\[[0-9;]*m", "")
                        .lines()
                        .map(String::strip)
                        .filter(line ->
                                !line.isEmpty()
                                        && !line.contains("--->")
                                        && !line.startsWith("Removing intermediate"))
                        .toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - REPORTED_LINES))
                .collect(Collectors.joining("; "));
    }

    private void removeIfUnused(String image) {
        try {
            engine.call(docker -> {
                var tags = docker.inspectImageCmd(image).exec().getRepoTags();
                return tags == null || tags.isEmpty() ? docker.removeImageCmd(image).exec() : null;
            });
        } catch (ContainerRuntimeException inUse) {
            // Another cluster still runs it.
        }
    }

    /** The distribution is built already, so that stage needs no image with Maven. */
    private Map<String, String> arguments() {
        var arguments = new HashMap<>(ProxyVariables.forContainers(System.getenv()));
        arguments.put("BUILD_IMAGE", BASE_IMAGE);
        if (installation.executable() != null) {
            arguments.put("NATIVE", "true");
        }
        return arguments;
    }

    /** Writes the files that the native executable carries, and links the executable for Linux. */
    private Path unpackContext(Path executable) throws IOException {
        var forLinux =
                Platform.current().isContainerHost()
                        ? executable
                        : executable.resolveSibling(LINUX_EXECUTABLE);
        var architecture = engine.host().architecture();
        if (!Files.exists(forLinux)
                || !architecture.equals(
                        GoArchitectures.architecture(System.getProperty("os.arch")))) {
            throw new UserException(
                    "the node image needs %s for Linux on %s: use the Java archive, or set %s to an image"
                            .formatted(forLinux, architecture, OVERRIDE));
        }
        var context = installation.cacheDirectory().resolve("node-image");
        for (var name : EMBEDDED_CONTEXT) {
            var file = context.resolve(name);
            Files.createDirectories(file.getParent());
            try (var content = NodeImageBuilder.class.getResourceAsStream(name)) {
                Files.copy(content, file, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.setLastModifiedTime(file, Files.getLastModifiedTime(forLinux));
        }
        var link = Files.createDirectories(context.resolve("bin")).resolve("kaptan");
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, forLinux);
        return context;
    }

    private static List<Path> files(Path context) throws IOException {
        var files = new ArrayList<Path>();
        for (var path : CONTEXT.stream().map(context::resolve).filter(Files::exists).toList()) {
            try (var tree = Files.walk(path)) {
                tree.filter(Files::isRegularFile).sorted().forEach(files::add);
            }
        }
        return files;
    }

    private static String digest(Path context, List<Path> files) {
        return Sha256.hex(
                files.stream()
                        .map(file ->
                                context.relativize(file)
                                        + " "
                                        + file.toFile().length()
                                        + " "
                                        + file.toFile().lastModified() / 1000)
                        .collect(Collectors.joining("\n")));
    }
}
