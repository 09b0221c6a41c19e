package dev.kaptan.standalone.supervisor;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A client through which commands and the cluster's JVM send requests to the supervisor. */
public record SupervisorClient(DataDirectoryLayout layout) {

    /** The key of the API's published port. */
    static final String API_KEY = "api";

    /** The supervisor's view of its cluster. */
    public record Status(boolean ready, RestartHistory restarts, boolean stopping) {}

    /**
     * What a cluster reports when it is ready.
     *
     * @param message for the user
     * @param servicesWork whether this host can reach the addresses of Services
     * @param error why the start fails although the cluster runs; empty if it does not
     * @param rejected whether the error is about an option that could not be applied
     */
    public record Ready(String message, boolean servicesWork, String error, boolean rejected) {}

    /** Returns the status, or null if no supervisor is running. */
    public @Nullable Status status() {
        var fields = call(_ -> {}, "status");
        return fields == null
                ? null
                : new Status(
                        Boolean.parseBoolean(fields.getFirst()),
                        new RestartHistory(
                                Integer.parseInt(fields.get(1)), fields.get(2), fields.get(3)),
                        Boolean.parseBoolean(fields.get(4)));
    }

    /** Waits for the cluster to be ready. Returns null if the supervisor exits first. */
    public @Nullable Ready awaitReady(Consumer<String> progress) {
        var fields = call(progress, "await");
        return fields == null
                ? null
                : new Ready(
                        fields.getFirst(),
                        Boolean.parseBoolean(fields.get(1)),
                        fields.get(2),
                        Boolean.parseBoolean(fields.get(3)));
    }

    /** Requests a stop and does not wait for it. Returns false if no supervisor responds. */
    public boolean stop() {
        return call(_ -> {}, "stop") != null;
    }

    /** Reports a startup step. Does nothing if no supervisor is running. */
    public void reportProgress(String step) {
        call(_ -> {}, "progress", step);
    }

    public void reportReady(Ready ready) {
        call(
                _ -> {},
                "ready",
                ready.message(),
                Boolean.toString(ready.servicesWork()),
                ready.error(),
                Boolean.toString(ready.rejected()));
    }

    /**
     * Publishes a port of a cluster without root on the host's loopback. Idempotent.
     *
     * @param key identifies the forward
     * @throws UserException with the reason, if the host's port cannot be opened
     */
    public void publish(
            String key,
            String protocol,
            String hostAddress,
            int hostPort,
            String address,
            int port,
            List<String> sourceRanges)
            throws IOException {
        var request =
                Stream.of(
                        "publish",
                        key,
                        protocol,
                        hostAddress,
                        Integer.toString(hostPort),
                        address,
                        Integer.toString(port));
        socket().call(Stream.concat(request, sourceRanges.stream()).toArray(String[]::new));
    }

    /** Like {@link #publish}, for the API server's port on the cluster's loopback. */
    public void publishApi(int port) throws IOException {
        publish(API_KEY, "tcp", "127.0.0.1", port, "127.0.0.1", port, List.of());
    }

    /** Keeps these TCP ports of a cluster without root free, whatever the host uses them for. */
    public void reserve(List<Integer> ports) throws IOException {
        socket().call(
                        Stream.concat(Stream.of("reserve"), ports.stream().map(String::valueOf))
                                .toArray(String[]::new));
    }

    public void unpublish(String key) throws IOException {
        socket().call("unpublish", key);
    }

    /** Returns the keys of the ports that {@link #publish} has opened. */
    public List<String> published() throws IOException {
        return socket().call("published").stream().filter(key -> !key.equals(API_KEY)).toList();
    }

    private ControlSocket socket() {
        return new ControlSocket(layout.supervisorSocket());
    }

    void reportHeartbeat() {
        call(_ -> {}, "heartbeat");
    }

    private @Nullable List<String> call(Consumer<String> progress, String... request) {
        try {
            return socket().call(progress, request);
        } catch (IOException noSupervisor) {
            return null;
        }
    }
}
