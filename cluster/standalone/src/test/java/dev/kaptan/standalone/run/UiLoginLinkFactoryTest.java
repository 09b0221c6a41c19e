package dev.kaptan.standalone.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UiLoginLinkFactoryTest {

    @Test
    void noTwoLinksWithoutTlsShareAnOrigin() {
        var first = UiLoginLinkFactory.withoutTls("https://127.0.0.1:6443/");

        assertThat(first)
                .matches("http://kaptan-[0-9a-f]{16}\\.localhost:6443/")
                .isNotEqualTo(UiLoginLinkFactory.withoutTls("https://127.0.0.1:6443/"));
    }

    @Test
    void anotherAddressKeepsTls() {
        assertThat(UiLoginLinkFactory.withoutTls("https://192.0.2.1:6443/"))
                .isEqualTo("https://192.0.2.1:6443/");
    }
}
