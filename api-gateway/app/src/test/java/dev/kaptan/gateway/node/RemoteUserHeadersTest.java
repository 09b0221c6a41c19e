package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.authentication.User;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;


import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class RemoteUserHeadersTest {

    @Test
    void writesOneHeaderForEachThingThatIsKnown() {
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

    /** Heads are Latin-1: question marks would make one user of two. */
    @Test
    void keepsNamesApartThatLatin1CannotWrite() {
        var name = RemoteUserHeaders.headers(User.of("\u0430\u043d\u043d\u0430")).getFirst().getValue();
        assertThat(new String(name.getBytes(ISO_8859_1), UTF_8))
                .isEqualTo("\u0430\u043d\u043d\u0430");
    }
}
