package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.runtime.http.DockerErrorMessages;
import dev.kaptan.runtime.http.EngineHttpException;
import dev.kaptan.runtime.http.EngineStream;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;

/**
 * Pulls images. Errors are read from Docker's progress stream, because the HTTP status is 200 even
 * if the pull fails.
 */
final class DockerImagePuller {

    /** The timeout for the registry's first response; layer downloads have no limit. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final DockerEngineClient engine;

    DockerImagePuller(DockerEngineClient engine) {
        this.engine = engine;
    }

    void run(String reference, @Nullable RegistryCredentials credentials) {
        try (EngineStream progress = open(reference, credentials)) {
            follow(engine.json().readerFor(JsonNode.class).readValues(progress.in()));
        } catch (EngineHttpException e) {
            throw ContainerRuntimeException.of(Kind.IMAGE_PULL, DockerErrorMessages.message(e), e);
        } catch (IOException e) {
            throw ContainerRuntimeException.of(
                    Kind.ENGINE_UNAVAILABLE,
                    "lost the connection to the engine while pulling: " + e.getMessage(),
                    e);
        }
    }

    private EngineStream open(String reference, @Nullable RegistryCredentials credentials) {
        String image = URLEncoder.encode(ImageReference.withTag(reference), StandardCharsets.UTF_8);
        return engine.http()
                .slowStartingStream(
                        "POST",
                        "/images/create?fromImage=" + image,
                        authorization(credentials),
                        TIMEOUT);
    }

    private static void follow(MappingIterator<JsonNode> progress) throws IOException {
        while (progress.hasNextValue()) {
            JsonNode error = progress.nextValue().get("error");
            if (error != null) {
                throw ContainerRuntimeException.of(Kind.IMAGE_PULL, error.asText());
            }
        }
    }

    private Map<String, String> authorization(@Nullable RegistryCredentials credentials) {
        return credentials == null
                ? Map.of()
                : Map.of("X-Registry-Auth", header(fields(credentials)));
    }

    /** Returns the header with which a build pulls its base images. */
    Map<String, String> buildAuthorization(@Nullable RegistryCredentials credentials) {
        return credentials == null
                ? Map.of()
                : Map.of(
                        "X-Registry-Config",
                        header(Map.of(credentials.serverAddress(), fields(credentials))));
    }

    private static Map<String, String> fields(RegistryCredentials credentials) {
        return credentials.isIdentityToken()
                ? Map.of(
                        "identitytoken",
                        credentials.password(),
                        "serveraddress",
                        credentials.serverAddress())
                : Map.of(
                        "username", credentials.username(),
                        "password", credentials.password(),
                        "serveraddress", credentials.serverAddress());
    }

    /** Encodes a JSON object as base64url. */
    private String header(Map<String, ?> fields) {
        try {
            return Base64.getUrlEncoder().encodeToString(engine.json().writeValueAsBytes(fields));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("failed to serialize strings as JSON", e);
        }
    }
}
