package dev.kaptan.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class RemoteUserHeadersTest {

    @Test
    void writesOneHeaderPerUserAttribute() {
        var user =
                new User(
                        "joe",
                        "7",
                        List.of("a", "b"),
                        Map.of("authentication.kubernetes.io/credential-id", List.of("X")));
        assertThat(RemoteUserHeaders.headers(user))
                .containsExactly(
                        Map.entry("X-Remote-User", "joe"),
                        Map.entry("X-Remote-Uid", "7"),
                        Map.entry("X-Remote-Group", "a"),
                        Map.entry("X-Remote-Group", "b"),
                        Map.entry(
                                "X-Remote-Extra-authentication.kubernetes.io%2fcredential-id",
                                "X"));
    }

    /** Headers are Latin-1, and replacement question marks would merge two users into one. */
    @Test
    void keepsNonLatin1NamesDistinct() {
        var name =
                RemoteUserHeaders.headers(User.of("\u0430\u043d\u043d\u0430"))
                        .getFirst()
                        .getValue();
        assertThat(new String(name.getBytes(ISO_8859_1), UTF_8))
                .isEqualTo("\u0430\u043d\u043d\u0430");
    }
}
