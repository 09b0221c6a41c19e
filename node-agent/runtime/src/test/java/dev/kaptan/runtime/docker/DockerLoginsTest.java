package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.service.ProcessResult;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class DockerLoginsTest {

    @TempDir Path directory;

    private static ProcessResult helper(List<String> command, String input) {
        return switch (String.join(" ", command) + " " + input) {
            case "docker-credential-store list " -> json("{'https://index.docker.io/v1/': 'me'}");
            case "docker-credential-store get https://index.docker.io/v1/" ->
                    json("{'Username': 'me', 'Secret': 'stored'}");
            case "docker-credential-cloud get cloud.example" ->
                    json("{'Username': '<token>', 'Secret': 'fresh'}");
            default -> new ProcessResult(1, List.of("credentials not found"));
        };
    }

    private static ProcessResult json(String text) {
        return new ProcessResult(0, List.of(text.replace('\'', '"')));
    }

    private DockerLogins logins(String config) throws IOException {
        return new DockerLogins(
                Files.writeString(directory.resolve("config.json"), json(config).output()),
                DockerLoginsTest::helper);
    }

    @Test
    void findsTheLoginOfExactlyThatRegistry() throws IOException {
        var logins = logins("{'auths': {'https://r.example:5000': {'auth': 'bWU6YTpi'}}}");

        assertThat(logins.forImage("r.example:5000/app:1"))
                .isEqualTo(new RegistryCredentials("me", "a:b", "r.example:5000"));
        assertThat(logins.forImage("r.example/app:1")).isNull();
        assertThat(logins.forImage("app")).isNull();
    }

    @Test
    void asksTheHelpersAndCopiesWhatTheyHave() throws IOException {
        var logins = logins("{'credsStore': 'store', 'credHelpers': {'cloud.example': 'cloud'}}");
        var copy =
                new DockerLogins(Files.write(directory.resolve("copy"), logins.withoutHelpers()));

        for (var each : List.of(logins, copy)) {
            assertThat(each.forImage("debian:13").password()).isEqualTo("stored");
            assertThat(each.forImage("cloud.example/app").isIdentityToken()).isTrue();
            assertThat(each.forImage("other.example/app")).isNull();
        }
    }

    @Test
    void aMalformedFileHasNoLogins() throws IOException {
        assertThat(logins("{'auths'").forImage("app")).isNull();
    }
}
