package dev.kaptan.runtime.cri.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * The exit status of a remote command, from the {@code Status} object in the error stream of {@code
 * v4.channel.k8s.io}.
 *
 * @param exitCode null if no command ran
 * @param message why the command could not be started, or empty
 */
public record RemoteExitStatus(@Nullable Integer exitCode, String message) {

    private static final ObjectMapper JSON = new ObjectMapper();

    static RemoteExitStatus parse(byte[] json) throws IOException {
        JsonNode status = JSON.readTree(json);
        if (status.path("status").asText().equals("Success")) {
            return new RemoteExitStatus(0, "");
        }
        for (JsonNode cause : status.path("details").path("causes")) {
            if (cause.path("reason").asText().equals("ExitCode")) {
                return new RemoteExitStatus(Integer.valueOf(cause.path("message").asText()), "");
            }
        }
        return new RemoteExitStatus(
                null, status.path("message").asText("the engine did not report an exit status"));
    }
}
