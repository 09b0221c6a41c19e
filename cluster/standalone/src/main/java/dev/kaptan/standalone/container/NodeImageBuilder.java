package dev.kaptan.standalone.container;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.install.Installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final String BASE_IMAGE = "debian:forky-slim";
    private static final Pattern SLOW_STEP = Pattern.compile("^Step (\\d+/\\d+) : RUN");
    private static final int REPORTED_LINES = 3;

    /** Returns the name of the image that {@link #build} creates. */
    public static String name() {
        return "kaptan-node:" + Installation.version();
    }

    /**
     * Returns the ID of the image for a new container, building or pulling it if necessary.
     *
     * @throws IllegalArgumentException if the image is for another architecture
     */
    String provide() throws IOException {
        var name = System.getenv().getOrDefault(OVERRIDE, "");
        if (name.isEmpty()) {
            name = name();
            build();
        } else if (engine.image(name) == null) {
            progress.accept("Pulling " + name);
            engine.pull(name);
        }
        var image = Objects.requireNonNull(engine.image(name));
        var architecture = engine.host().architecture();
        if (!image.architecture().equals(architecture)) {
            throw new IllegalArgumentException(
                    "the image %s is for %s, and the Docker engine runs on %s: remove it, or set %s to another"
                            .formatted(name, image.architecture(), architecture, OVERRIDE));
        }
        return image.id();
    }

    /** Builds the image, unless the engine has one of these files. */
    public void build() throws IOException {
        var files = files();
        var source = digest(files);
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
                    TarArchives.of(installation.home(), files),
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
    private static Map<String, String> arguments() {
        var arguments = new HashMap<>(ProxyVariables.forContainers(System.getenv()));
        arguments.put("BUILD_IMAGE", BASE_IMAGE);
        return arguments;
    }

    private List<Path> files() throws IOException {
        var files = new ArrayList<Path>();
        for (var name : CONTEXT) {
            try (var tree = Files.walk(installation.home().resolve(name))) {
                tree.filter(Files::isRegularFile).sorted().forEach(files::add);
            }
        }
        return files;
    }

    private String digest(List<Path> files) {
        return Sha256.hex(
                files.stream()
                        .map(file ->
                                installation.home().relativize(file)
                                        + " "
                                        + file.toFile().length()
                                        + " "
                                        + file.toFile().lastModified() / 1000)
                        .collect(Collectors.joining("\n")));
    }
}
