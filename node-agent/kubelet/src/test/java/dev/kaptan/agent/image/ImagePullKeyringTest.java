package dev.kaptan.agent.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.RegistryCredentials;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class ImagePullKeyringTest {

    private static final String IMAGE = "registry.example/team/a";

    private final FakeSecrets secrets = new FakeSecrets();

    private List<RegistryCredentials> credentials(String image, String... names) {
        return new ImagePullKeyring(secrets)
                .credentials(FakeSecrets.podWith(names), new ImageName(image)).stream()
                        .map(PullCredential::credentials)
                        .toList();
    }

    @Test
    void readsOnlyRegistrySecrets() {
        secrets.login("s", "registry.example", "p");
        secrets.put("opaque", "Opaque", FakeSecrets.config("registry.example", "p"));
        assertThat(credentials(IMAGE, "s"))
                .containsExactly(new RegistryCredentials("u", "p", "registry.example"));
        assertThat(credentials(IMAGE, "opaque")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auths: {registry.example: {username: u, password: yaml}}",
                "null",
                "[]",
                "{\"auths\": {\"registry.example\": {\"auth\": \"not base64\"}}}"
            })
    void skipsYamlAndOtherMalformedSecrets(String config) {
        secrets.put("bad", FakeSecrets.TYPE, config);
        secrets.login("good", "registry.example", "p");
        assertThat(credentials(IMAGE, "bad", "good"))
                .map(RegistryCredentials::password)
                .containsExactly("p");
    }

    @Test
    void listsEveryMatchWithTheLongestPathFirst() {
        secrets.login("wildcard", "*.example", "5");
        secrets.login("old", "registry.example", "3");
        secrets.login("new", "registry.example", "4");
        secrets.login("team", "registry.example/team", "2");
        secrets.login("image", "*.example/team/a", "1");
        secrets.login("other", "registry.example/other", "never");
        assertThat(
                        credentials(
                                IMAGE,
                                "",
                                "absent",
                                "wildcard",
                                "old",
                                "new",
                                "other",
                                "team",
                                "image"))
                .map(RegistryCredentials::password)
                .containsExactly("1", "2", "3", "4", "5");
    }

    @ParameterizedTest
    @CsvSource({
        "https://r.example/v2/, r.example/a:1, true",
        "http://r.example/v1/team, r.example/team/a, true",
        "r.example/team, r.example/other/team, false",
        "r.example:5000, r.example:5000/a, true",
        "r.example:5000, r.example/a, false",
        "r.example, r.example:5000/a, false",
        "r.example, r.example.org/a, false",
        "*.example, r.example/a, true",
        "*.example, a.r.example/a, false",
        "*.*.example, a.r.example/a, true",
        "r.*, r.example:5000/a, false",
        "app*-eu*.example, app1-eu.example/a, true",
        "app*-eu*.example, app1-us.example/a, false",
        "ab*ba.example, aba.example/a, false",
        "https://index.docker.io/v1/, nginx:1.27, true",
        "docker.io, index.docker.io/team/a, true",
        "docker.io/library, nginx, true",
        "docker.io/team, other/a, false",
        "docker.io, localhost/a, false"
    })
    void keysMatchAsInTheKubeletsKeyring(String key, String image, boolean matches) {
        secrets.login("s", key, "p");
        assertThat(credentials(image, "s")).hasSize(matches ? 1 : 0);
    }
}
