package dev.kaptan.runtime.builtin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.HexFormat;

class BuiltInImageTest {

    @ParameterizedTest
    @EnumSource
    void isATarArchiveWhoseManifestNamesTheTag(BuiltInImage image) {
        byte[] archive = image.archive("amd64");
        assertThat(archive.length % 512).isZero();
        assertThat(new String(archive, 257, 5, US_ASCII)).isEqualTo("ustar");
        assertThat(new String(archive, US_ASCII))
                .contains("\"RepoTags\":[\"" + image.reference() + "\"]");
    }

    @ParameterizedTest
    @CsvSource({
        "PAUSE, pause, amd64, 62",
        "PAUSE, pause, arm64, 183",
        "PAUSE, relay, amd64, 62",
        "PAUSE, relay, arm64, 183",
        "HELLO, hello, amd64, 62",
        "HELLO, hello, arm64, 183"
    })
    void containsStaticExecutablesForItsArchitecture(
            BuiltInImage image, String program, String architecture, int host) {
        byte[] elf = image.executable(architecture, program);
        var header = ByteBuffer.wrap(elf).order(ByteOrder.LITTLE_ENDIAN);
        assertThat(elf).hasSizeLessThan(2000);
        assertThat(header.getInt(0)).isEqualTo(0x464c457f);
        assertThat(header.getShort(18)).isEqualTo((short) host);
        assertThat(header.getLong(24)).as("entry").isEqualTo(0x400000 + 120);
        assertThat(header.getLong(64 + 32)).as("size in the file").isEqualTo(elf.length);
    }

    /**
     * These exact programs were run on an emulated AArch64. After a change, run them there again; a
     * published program also needs a new tag.
     */
    @ParameterizedTest
    @CsvSource({
        "PAUSE, pause, b53f8ad6d45e87d2488921b91e09fc89926ea4da11acf93ac6ebc8ea4c7313d5",
        "PAUSE, relay, 9dd8d94225c5df7e6476dbd3d1c0e6aeb67dd037a58db6387a736a54a67af576",
        "HELLO, hello, 387da3ae07f28bbef34dcc7156c2f0b4eab7e20217d5370513333c1b669f8cd3"
    })
    void matchesTheProgramsTestedOnAarch64(BuiltInImage image, String program, String digest)
            throws Exception {
        byte[] elf = image.executable("arm64", program);
        byte[] sha256 = MessageDigest.getInstance("SHA-256").digest(elf);
        assertThat(HexFormat.of().formatHex(sha256)).isEqualTo(digest);
    }

    @Test
    void isFoundOnlyByItsFullReference() {
        assertThat(BuiltInImage.of("kaptan.dev/hello:1")).contains(BuiltInImage.HELLO);
        assertThat(BuiltInImage.of("kaptan.dev/hello:0")).isEmpty();
        assertThat(BuiltInImage.of("hello")).isEmpty();
    }

    @Test
    void rejectsOtherArchitectures() {
        assertThatThrownBy(() -> BuiltInImage.PAUSE.archive("s390x"))
                .hasMessage(
                        "no built-in image for architecture s390x; supported architectures are"
                                + " amd64 and arm64");
    }
}
