package dev.kaptan.state.members;

import dev.kaptan.state.StateApplication;
import dev.kaptan.testing.FreePort;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A member that runs as a separate process. Its name, ports and directory survive restarts. */
final class MemberProcess implements AutoCloseable {

    private final String name;
    private final String scheme;
    private final Path directory;
    private final int port = FreePort.any();
    private int peerPort = FreePort.any();
    private String peerIp = "127.0.0.1";
    private @Nullable Path hosts;
    private @Nullable Process process;

    MemberProcess(String name, String scheme, Path directory) throws IOException {
        this.name = name;
        this.scheme = scheme;
        this.directory = Files.createDirectories(directory);
    }

    String name() {
        return name;
    }

    /** Returns the client URL. */
    String endpoint() {
        return scheme + "127.0.0.1:" + port;
    }

    String peerUrl() {
        return scheme + peerHost() + ":" + peerPort;
    }

    String peerHost() {
        return hosts == null ? peerIp : name + ".members.test";
    }

    String peerIp() {
        return peerIp;
    }

    /**
     * From its next start, the member listens for peers on the given IP and resolves names from the
     * hosts file.
     */
    void useHostsFile(Path hostsFile, String ownIp) {
        hosts = hostsFile;
        peerIp = ownIp;
    }

    /** Gives the member a different peer URL from its next start. */
    void changePeerPort() {
        peerPort = FreePort.any();
    }

    /** Returns the member's entry for {@code initial-cluster}. */
    String asPeer() {
        return name + "=" + peerUrl();
    }

    void start(String initialCluster, List<String> settings) throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx256m",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                StateApplication.class.getName(),
                                "--server.port=0",
                                "--kaptan.state.name=" + name,
                                "--kaptan.state.allow-anonymous=true",
                                "--kaptan.state.listen=127.0.0.1:" + port,
                                "--kaptan.state.peer-listen=" + peerIp + ":" + peerPort,
                                "--kaptan.state.initial-cluster=" + initialCluster,
                                "--kaptan.state.segment-size=8MB",
                                "--kaptan.state.data-dir=" + directory.resolve("data")));
        if (hosts != null) {
            command.add(1, "-Djdk.net.hosts.file=" + hosts);
        }
        command.addAll(settings);
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
                        .start();
    }

    /** A linearizable read requires a connection to the leader, and from the leader to a quorum. */
    boolean canRead() throws InterruptedException {
        var page = URI.create(endpoint() + "/readyz/linearizable_read");
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var request = HttpRequest.newBuilder(page).build();
            return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException starting) {
            return false;
        }
    }

    boolean isRunning() {
        var running = process;
        return running != null && running.isAlive();
    }

    /** Waits for the process to exit and returns its exit code, or null after a minute. */
    @Nullable Integer awaitExit() throws InterruptedException {
        var running = process;
        return running != null && running.waitFor(1, TimeUnit.MINUTES) ? running.exitValue() : null;
    }

    /** Returns the process output so far. */
    String output() throws IOException {
        return Files.readString(logFile());
    }

    /** Kills the process, like {@code kill -9}. */
    void kill() throws InterruptedException {
        var running = process;
        if (running != null) {
            running.destroyForcibly().waitFor();
        }
    }

    @Override
    public void close() {
        var running = process;
        if (running != null) {
            running.destroyForcibly();
        }
    }

    private Path logFile() {
        return directory.resolve("member.log");
    }
}
