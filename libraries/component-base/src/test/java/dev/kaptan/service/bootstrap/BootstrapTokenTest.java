package dev.kaptan.service.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BootstrapTokenTest {

    /**
     * The expected value is what upstream's cluster-bootstrap produces for the same token and
     * content.
     */
    @Test
    void signatureMatchesUpstream() {
        assertThat(
                        new BootstrapToken("joshua", "my voice is my passcode")
                                .sign(
                                        "Hello from the other side. I must have called a thousand"
                                                + " times."))
                .isEqualTo(
                        "eyJhbGciOiJIUzI1NiIsImtpZCI6Impvc2h1YSJ9..VShe2taLd-YTrmWuRkcL_8QTNDHYxQIEBsAYYiIj1_8");
    }

    @Test
    void parsesOnlyWellFormedTokens() {
        assertThat(BootstrapToken.parse("abcdef.0123456789abcdef"))
                .isEqualTo(new BootstrapToken("abcdef", "0123456789abcdef"));
        assertThat(BootstrapToken.parse("abcdef.0123456789abcdef ")).isNull();
        assertThat(BootstrapToken.parse("Abcdef.0123456789abcdef")).isNull();
    }

    @Test
    void keepsItsSecretOutOfLogs() {
        assertThat(new BootstrapToken("abcdef", "0123456789abcdef").toString())
                .doesNotContain("0123456789");
    }
}
