package dev.kaptan.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A Docker engine that is as far from this host as that of Docker Desktop: see {@code
 * testing/desktop/run}.
 *
 * <p>With {@code -Dkaptan.it.desktop=DIR}, tests use that running engine with the images that it
 * has, and leave it running.
 */
public final class SimulatedDesktop implements AutoCloseable {

    /** The image that the Dockerfile's {@code node} target is tagged as. */
    public static final String NODE_IMAGE = "kaptan-node:0.1.0";

    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final String PREPARED = System.getProperty("kaptan.it.desktop", "");
    static final Path ROOT =
            Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
                    .filter(each -> Files.exists(each.resolve("docker-compose.yml")))
                    .findFirst()
                    .orElseThrow();

    private final Path directory;

    private SimulatedDesktop(Path directory) {
        this.directory = directory;
    }

    /** Returns whether this process is root, and {@code tools/install-test-tools} has run. */
    public static boolean isSupported() {
        var cache = System.getenv().getOrDefault("KAPTAN_IMAGE_CACHE", "/var/cache/kaptan-images");
        return "root".equals(System.getProperty("user.name"))
                && Files.exists(Path.of(cache, "desktop"));
    }

    /**
     * Returns whether {@code kaptan.it.desktop} names an engine whose images are used as they are.
     */
    public static boolean isPrepared() {
        return !PREPARED.isEmpty();
    }

    /**
     * Starts an engine that has the node image of the current build.
     *
     * @param directory a short path, whose contents are lost
     * @param images more images to copy from the host's engine
     */
    public static SimulatedDesktop start(Path directory, String... images) {
        if (isPrepared()) {
            return new SimulatedDesktop(Path.of(PREPARED));
        }
        var desktop = new SimulatedDesktop(directory);
        desktop.close();
        return desktop.boot(images);
    }

    /**
     * Like {@link #start}, with Docker's classic image store in place of containerd's.
     *
     * @param directory an empty directory
     */
    public static SimulatedDesktop startWithClassicStore(Path directory, String... images)
            throws IOException {
        Files.createFile(directory.resolve("classic-store"));
        return new SimulatedDesktop(directory).boot(images);
    }

    private SimulatedDesktop boot(String... images) {
        onHost("testing/images/build", "node");
        run("start");
        run("load", Stream.concat(Stream.of(NODE_IMAGE), Stream.of(images)).toArray(String[]::new));
        return this;
    }

    /**
     * Gives the engine an image that it would otherwise pull.
     *
     * @param recipe the image's name in {@code testing/images/build}
     */
    public void provide(String recipe, String image) {
        onHost("testing/images/build", recipe);
        run("load", image);
    }

    /** Returns the value for {@code DOCKER_HOST}. */
    public String dockerHost() {
        return "unix://" + directory.resolve("run/docker.sock");
    }

    /** Returns the only directory that the engine shares with this host. */
    public Path sharedDirectory() {
        return directory.resolve("shared");
    }

    /** Returns a command of the Docker CLI for this engine. */
    public ExternalCommand docker(String... args) {
        var all = Stream.concat(Stream.of("docker", "--host", dockerHost()), Stream.of(args));
        return ExternalCommand.of(all.toArray(String[]::new));
    }

    /** Cuts the power of the engine's VM. */
    public void powerOff() {
        run("stop");
    }

    /** Starts the engine again, with its disk as it was. */
    public void powerOn() {
        run("start");
    }

    private void run(String action, String... more) {
        var args = new ArrayList<>(List.of("testing/desktop/run", action, directory.toString()));
        args.addAll(List.of(more));
        onHost(args.toArray(String[]::new));
    }

    private static void onHost(String... command) {
        ExternalCommand.of(command).in(ROOT).with(Map.of("DOCKER_HOST", "")).run(TIMEOUT).orThrow();
    }

    @Override
    public void close() {
        if (!directory.equals(Path.of(PREPARED))) {
            powerOff();
            onHost("rm", "-rf", directory.toString());
        }
    }
}
