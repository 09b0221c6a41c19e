package dev.kaptan.standalone.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kaptan.runtime.embedded.RegistrySettings;
import dev.kaptan.runtime.embedded.RegistrySettings.Host;
import dev.kaptan.runtime.embedded.RegistrySettings.Login;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class RegistriesFileTest {

    @TempDir private Path directory;

    private RegistrySettings read(String text) throws IOException {
        var file = new RegistriesFile(directory);
        Files.writeString(file.path(), text);
        return file.read();
    }

    @Test
    void readsTheFormatOfK3s() throws IOException {
        var ca = Files.createFile(directory.resolve("ca.crt"));

        var settings =
                read(
                        """
                        mirrors:
                          docker.io:
                            endpoint: ["mirror.example:5000", "http://plain.example"]
                          quay.io:
                        configs:
                          mirror.example:5000:
                            auth: {username: me, password: "007"}
                            tls: {ca_file: ca.crt, insecure_skip_verify: false}
                        """);

        var endpoints =
                List.of(
                        URI.create("https://mirror.example:5000"),
                        URI.create("http://plain.example"));
        assertThat(settings.mirrors())
                .isEqualTo(Map.of("docker.io", endpoints, "quay.io", List.of()));
        assertThat(settings.hosts())
                .isEqualTo(
                        Map.of(
                                "mirror.example:5000",
                                new Host(new Login("me", "007"), ca, null, false)));
    }

    @Test
    void aMissingOrEmptyFileChangesNothing() throws IOException {
        assertThat(new RegistriesFile(directory).read()).isEqualTo(RegistrySettings.NONE);
        assertThat(read("# nothing yet\n")).isEqualTo(RegistrySettings.NONE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mirrors: {a.example: {rewrite: {a: b}}}                  | unsupported key 'rewrite'
                    mirrors: {a.example: {endpoint: b.example}}              | must be a list
                    mirrors: {a.example: {endpoint: ["ftp://b.example"]}}    | http:// or https://
                    mirrors: {a.example: {endpoint: ["me:made-up@b"]}}       | no credentials
                    mirrors: {../a: {}}                                      | must be a host
                    configs: {a.example: {tls: {ca_file: absent}}}           | is not a file
                    configs: {a.example: {tls: {insecure_skip_verify: yes}}} | true or false
                    configs: {a.example: {auth: {password: made-up}}}        | username must be set
                    configs: {a.example: {auth: {password: made-up           | not YAML in line 1
                    """)
    void anErrorNamesTheFileAndNoPassword(String text, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(text))
                .withMessageContaining("registries.yaml")
                .withMessageContaining(message)
                .withMessageNotContaining("made-up");
    }
}
