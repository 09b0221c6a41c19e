package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.Map;

class RegistryEnvironmentTest {

    private static String comment(Map<String, String> environment) {
        return RegistryEnvironment.of(environment).fingerprintComment();
    }

    @Test
    void aDifferentProxyChangesTheConfiguration() {
        var one = comment(Map.of("HTTPS_PROXY", "http://me:secret@a:1", "PATH", "/bin"));
        assertThat(one).startsWith("# ").endsWith("\n").doesNotContain("secret");
        assertThat(one).isNotEqualTo(comment(Map.of("HTTPS_PROXY", "http://me:secret@a:2")));
        assertThat(one).isEqualTo(comment(Map.of("HTTPS_PROXY", "http://me:secret@a:1")));
        assertThat(comment(Map.of("PATH", "/bin"))).isEmpty();
    }
}
