package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.databind.ObjectMapper;

import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.service.concurrent.Futures;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future.State;

/**
 * Pauses containers through the Docker Engine API.
 *
 * @param dockerHost {@code unix:///path} or {@code tcp://host:port}
 */
public record DockerFreezer(String dockerHost) implements ContainerFreezer {

    private static final String UNIX = "unix://";
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public Map<String, State> states(Collection<String> podUids) throws IOException {
        if (podUids.isEmpty()) {
            return Map.of();
        }
        try (var engine = new OuterEngine(dockerHost)) {
            var states = new HashMap<String, State>();
            for (var container : JSON.readTree(engine.send("GET", "/containers/json?all=1"))) {
                if (podUids.contains(
                        container.path("Labels").path(RuntimeLabels.POD_UID).asText())) {
                    states.put(
                            container.path("Id").asText(),
                            State.of(container.path("State").asText()));
                }
            }
            return states;
        } catch (ContainerRuntimeException e) {
            if (e.getCause() instanceof ConnectException
                    || (dockerHost.startsWith(UNIX)
                            && Files.notExists(Path.of(dockerHost.substring(UNIX.length()))))) {
                throw new EngineStoppedException(dockerHost);
            }
            throw new IOException("cannot list the containers: " + e.getMessage(), e);
        }
    }

    @Override
    public boolean setPaused(Collection<String> containers, boolean paused) {
        try (var engine = new OuterEngine(dockerHost)) {
            Futures.forEachConcurrently(
                    containers,
                    id ->
                            engine.send(
                                    "POST",
                                    "/containers/" + id + (paused ? "/pause" : "/unpause")));
            return true;
        } catch (ContainerRuntimeException e) {
            return false;
        }
    }
}
