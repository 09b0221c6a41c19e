package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.DockerClient;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.LogSink;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.http.EngineAddress;
import dev.kaptan.runtime.http.EngineStream;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The Docker engine that runs a node container (ADR 75). Methods throw {@link
 * ContainerRuntimeException} with the engine's message. Thread-safe.
 */
public final class OuterEngine implements AutoCloseable {

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(10);
    private static final int CONCURRENT_CALLS = 8;

    private final ScheduledExecutorService watchdog =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofVirtual().name("outer-engine").factory());
    private final DockerEngineClient engine;
    private volatile @Nullable Host host;

    /**
     * Creates a client without contacting the engine.
     *
     * @param dockerHost {@code unix:///path} or {@code tcp://host:port}
     */
    public OuterEngine(String dockerHost) {
        engine =
                DockerEngineClient.at(
                        new EngineAddress(dockerHost), CALL_TIMEOUT, CONCURRENT_CALLS, watchdog);
    }

    /**
     * The machine that an engine runs on.
     *
     * @param architecture Go's name, such as {@code arm64}
     * @param runtime the default OCI runtime, such as {@code runc}
     * @param rootless whether the engine and its containers are in a user namespace
     * @param snap whether it is Ubuntu's snap, which confines all but privileged containers
     */
    public record Host(
            String name,
            String kernelVersion,
            String system,
            String architecture,
            String runtime,
            boolean rootless,
            boolean cgroupV1,
            boolean snap) {}

    /**
     * An image of the engine.
     *
     * @param architecture Go's name, such as {@code arm64}
     */
    public record LocalImage(String id, String architecture, Map<String, String> labels) {}

    /** Runs commands of docker-java. A missing object fails with {@code NOT_FOUND}. */
    public <T> T call(Function<DockerClient, T> commands) {
        return DockerExceptionTranslator.translated(
                Kind.OTHER, () -> commands.apply(engine.commands()));
    }

    /** Like {@link #call}, but returns null if an object is missing. */
    public <T> @Nullable T callIfPresent(Function<DockerClient, T> commands) {
        try {
            return call(commands);
        } catch (ContainerRuntimeException e) {
            if (e.kind() == Kind.NOT_FOUND) {
                return null;
            }
            throw e;
        }
    }

    /** Returns whether a container failed to start because a port of the host is taken. */
    public static boolean isPortInUse(ContainerRuntimeException failure) {
        return String.valueOf(failure.getMessage())
                .matches(
                        "(?is).*(address already in use|port is already allocated|ports are not"
                                + " available).*");
    }

    /** Describes the engine's machine. The engine is asked only once, because that can be slow. */
    public Host host() {
        var known = host;
        if (known == null) {
            known = readHost();
            host = known;
        }
        return known;
    }

    private Host readHost() {
        var response = engine.http().call("GET", "/info", null);
        DockerExceptionTranslator.check(Kind.OTHER, response);
        var info = engine.tree(response);
        return new Host(
                info.path("Name").asText(),
                info.path("KernelVersion").asText(),
                info.path("OperatingSystem").asText(),
                GoArchitectures.architecture(info.path("Architecture").asText()),
                info.path("DefaultRuntime").asText(),
                DockerRuntimeInfoReader.isRootless(info),
                info.path("CgroupVersion").asText().equals("1"),
                DockerRuntimeInfoReader.isSnap(info));
    }

    /** Returns the image, or null if the engine does not have it. */
    public @Nullable LocalImage image(String reference) {
        ImageReference.check(reference);
        var response = engine.http().call("GET", "/images/" + reference + "/json", null);
        if (response.getStatusCode() == 404) {
            return null;
        }
        DockerExceptionTranslator.check(Kind.OTHER, response);
        var image = engine.tree(response);
        var labels = new HashMap<String, String>();
        image.path("Config")
                .path("Labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
        return new LocalImage(
                image.path("Id").asText(), image.path("Architecture").asText(), labels);
    }

    /** Sends a request without a body, and returns the body of the response. */
    String send(String method, String target) {
        var response = engine.http().call(method, target, null);
        DockerExceptionTranslator.check(Kind.OTHER, response);
        return response.text();
    }

    /** Stops a container, if it exists, and kills it after the grace period. */
    public void stopContainer(String container, Duration grace) {
        new ContainerRemover(engine).stop(container, grace);
    }

    /** Kills and removes a container, if it exists. Those that share its processes end with it. */
    public void removeContainer(String container) {
        new ContainerRemover(engine).remove(container);
    }

    public void pull(String reference, @Nullable RegistryCredentials login) {
        new DockerImagePuller(engine).run(reference, login);
    }

    /** Loads an uncompressed archive of {@code docker save}. */
    public void load(InputStream archive) {
        call(docker -> docker.loadImageCmd(archive).exec());
    }

    /** Streams an image in the format of {@code docker save}. */
    public EngineStream save(String reference) {
        var target = "/images/get?names=" + encode(ImageReference.withTag(reference));
        return DockerExceptionTranslator.translated(
                Kind.OTHER,
                () -> engine.http().slowStartingStream("GET", target, Map.of(), TRANSFER_TIMEOUT));
    }

    /**
     * Like {@link #save}, but leaves out the layers that the receiver has.
     *
     * @param work an empty directory, for the archive and its parts
     * @return an OCI archive, or null if that would gain little, or the engine's storage is of
     *     another kind
     * @throws IOException if the engine's files are not as expected
     */
    public @Nullable Path saveChanges(String reference, KnownBlobs known, Path work)
            throws IOException {
        return new PartialImageExporter(engine, known, work).export(reference);
    }

    /** The blobs that another engine has. */
    public interface KnownBlobs {
        /** Returns the size of the blob with a digest, or null if it lacks that. */
        @Nullable Long sizeOf(String digest) throws IOException;
    }

    /**
     * An image to build.
     *
     * @param target the stage of the Dockerfile
     */
    public record Build(
            String tag, String target, Map<String, String> arguments, Map<String, String> labels) {}

    /**
     * Builds an image.
     *
     * @param context a tar archive with a Dockerfile
     * @param login for the registry of the base images
     * @param output receives the builder's output in pieces
     */
    public void build(
            Build build,
            byte[] context,
            @Nullable RegistryCredentials login,
            Consumer<String> output)
            throws IOException {
        var target =
                "/build?forcerm=true&t=%s&target=%s&buildargs=%s&labels=%s"
                        .formatted(
                                encode(build.tag()),
                                encode(build.target()),
                                encode(engine.json().writeValueAsString(build.arguments())),
                                encode(engine.json().writeValueAsString(build.labels())));
        try (var progress =
                DockerExceptionTranslator.translated(
                        Kind.OTHER,
                        () ->
                                engine.http()
                                        .upload(
                                                target,
                                                new DockerImagePuller(engine)
                                                        .buildAuthorization(login),
                                                context,
                                                TRANSFER_TIMEOUT))) {
            var messages =
                    engine.json().readerFor(JsonNode.class).<JsonNode>readValues(progress.in());
            while (messages.hasNextValue()) {
                var message = messages.nextValue();
                if (message.has("error")) {
                    throw ContainerRuntimeException.of(Kind.OTHER, message.get("error").asText());
                }
                output.accept(message.path("stream").asText());
            }
        }
    }

    /**
     * Runs a command in a container, and returns its exit code.
     *
     * @param input null keeps the standard input open until the command exits or this process ends
     */
    public int exec(
            String container,
            List<String> command,
            List<String> environment,
            @Nullable InputStream input,
            LogSink output)
            throws IOException, InterruptedException {
        var id =
                call(docker ->
                        docker.execCreateCmd(container)
                                .withCmd(command.toArray(String[]::new))
                                .withEnv(environment)
                                .withAttachStdin(true)
                                .withAttachStdout(true)
                                .withAttachStderr(true)
                                .exec()
                                .getId());
        var start = "{}".getBytes(StandardCharsets.UTF_8);
        try (var stream =
                DockerExceptionTranslator.translated(
                        Kind.EXEC, () -> engine.http().upgrade("/exec/" + id + "/start", start))) {
            if (input != null) {
                Thread.ofVirtual().name("exec-input").start(() -> feed(input, stream));
            }
            DockerStreamDemultiplexer.copy(stream.in(), false, output);
        }
        while (true) {
            var state = call(docker -> docker.inspectExecCmd(id).exec());
            if (!state.isRunning()) {
                return state.getExitCodeLong().intValue();
            }
            Thread.sleep(10);
        }
    }

    private static void feed(InputStream input, EngineStream stream) {
        try (var out = stream.out()) {
            input.transferTo(out);
        } catch (IOException e) {
            // The command has exited or gets a short input, and its exit code says so.
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        watchdog.shutdownNow();
    }
}
