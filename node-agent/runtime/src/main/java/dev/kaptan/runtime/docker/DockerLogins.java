package dev.kaptan.runtime.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;

import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.adapter.ImageReference;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * The logins of Docker's {@code config.json} and of its <a
 * href="https://github.com/docker/docker-credential-helpers">credential helpers</a>. Each call
 * reads them again. A file that is missing or malformed has none.
 *
 * @param helpers runs a command with an input
 */
public record DockerLogins(Path file, BiFunction<List<String>, String, ProcessResult> helpers) {

    private static final Logger LOG = LoggerFactory.getLogger(DockerLogins.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String HUB = "docker.io";
    private static final String HUB_ADDRESS = "https://index.docker.io/v1/";

    /** A helper may ask the user to unlock a keychain. */
    private static final Duration HELPER_TIMEOUT = Duration.ofSeconds(30);

    public DockerLogins(Path file) {
        this(
                file,
                (command, input) ->
                        Program.of(command)
                                .input(input.getBytes(UTF_8))
                                .discardErrors()
                                .timeout(HELPER_TIMEOUT)
                                .run());
    }

    /** Returns the login for an image's registry, or null. */
    public @Nullable RegistryCredentials forImage(String reference) {
        return forRegistry(read(), registry(ImageReference.qualified(reference)));
    }

    /** Returns a {@code config.json} with all logins, for a place that lacks the helpers. */
    public byte[] withoutHelpers() throws IOException {
        var config = read();
        var registries = new TreeSet<String>();
        var store = config.path("credsStore").asText();
        for (var each :
                new JsonNode[] {
                    config.path("auths"), config.path("credHelpers"), ask(store, "list", "")
                }) {
            each.fieldNames().forEachRemaining(address -> registries.add(registry(address)));
        }
        var result = JSON.createObjectNode();
        var auths = result.putObject("auths");
        for (var registry : registries) {
            if (forRegistry(config, registry) instanceof RegistryCredentials login) {
                auths.putObject(registry)
                        .put("username", login.username())
                        .put("password", login.password());
            }
        }
        return JSON.writeValueAsBytes(result);
    }

    private @Nullable RegistryCredentials forRegistry(JsonNode config, String registry) {
        var address = registry.equals(HUB) ? HUB_ADDRESS : registry;
        var helper =
                entry(config.path("credHelpers"), registry)
                        .asText(config.path("credsStore").asText());
        var stored = ask(helper, "get", address);
        return stored.path("Secret").asText().isEmpty()
                ? fromFile(entry(config.path("auths"), registry), address)
                : new RegistryCredentials(
                        stored.path("Username").asText(), stored.path("Secret").asText(), address);
    }

    private @Nullable RegistryCredentials fromFile(JsonNode entry, String address) {
        if (!entry.path("identitytoken").asText().isEmpty()) {
            return new RegistryCredentials(
                    RegistryCredentials.TOKEN_USER, entry.path("identitytoken").asText(), address);
        }
        if (entry.has("password")) {
            return new RegistryCredentials(
                    entry.path("username").asText(), entry.path("password").asText(), address);
        }
        try {
            var pair =
                    new String(Base64.getDecoder().decode(entry.path("auth").asText()), UTF_8)
                            .split(":", 2);
            return pair.length == 2 ? new RegistryCredentials(pair[0], pair[1], address) : null;
        } catch (IllegalArgumentException e) {
            LOG.warn("the login for {} in {} is malformed", address, file);
            return null;
        }
    }

    private static JsonNode entry(JsonNode byAddress, String registry) {
        return byAddress
                .propertyStream()
                .filter(each -> registry(each.getKey()).equals(registry))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static String registry(String address) {
        return address.replaceFirst("^https?://", "")
                .replaceFirst("/.*", "")
                .replaceFirst("^(index|registry-1)\\.docker\\.io$", HUB);
    }

    /** A helper also fails if it has no login. Its name must not lead out of the PATH. */
    private JsonNode ask(String helper, String action, String input) {
        if (!helper.matches("[-\\w.]+")) {
            return MissingNode.getInstance();
        }
        var result = helpers.apply(List.of("docker-credential-" + helper, action), input);
        try {
            return result.succeeded() ? JSON.readTree(result.output()) : MissingNode.getInstance();
        } catch (JsonProcessingException e) {
            LOG.warn("docker-credential-{} has not printed JSON", helper);
            return MissingNode.getInstance();
        }
    }

    private JsonNode read() {
        try {
            return Files.exists(file)
                    ? JSON.readTree(FileLimit.SETTINGS.readBytes(file))
                    : MissingNode.getInstance();
        } catch (IOException e) {
            // The exception may quote a password.
            LOG.warn("the logins in {} cannot be read", file);
            return MissingNode.getInstance();
        }
    }
}
