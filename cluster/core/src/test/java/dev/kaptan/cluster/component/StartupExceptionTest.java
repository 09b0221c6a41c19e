package dev.kaptan.cluster.component;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartupExceptionTest {

    private static String messageFor(Throwable cause) {
        return StartupException.of("api-gateway", cause).getMessage();
    }

    @Test
    void namesAnUnusableFile() {
        var field = new IllegalArgumentException("unknown field \"jwts\"");
        var file =
                new IllegalArgumentException("authentication.yaml: " + field.getMessage(), field);
        var bean =
                new IllegalStateException(
                        "Error creating bean 'tokens': " + file.getMessage(), file);
        assertThat(messageFor(bean))
                .isEqualTo(
                        "api-gateway did not start: authentication.yaml: unknown field \"jwts\"");
    }

    @Test
    void otherwiseUsesTheRootCauseMessage() {
        var port = new java.net.BindException("Address already in use\nand more");
        assertThat(messageFor(new IllegalArgumentException("no server", port)))
                .isEqualTo("api-gateway did not start: Address already in use");
        assertThat(messageFor(new IllegalStateException("wrapped", new InterruptedException())))
                .isEqualTo("api-gateway did not start: InterruptedException");
        assertThat(messageFor(null)).isEqualTo("api-gateway did not start: unknown reason");
    }
}
