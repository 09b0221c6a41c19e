package dev.kaptan.runtime.tar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.airlift.compress.zstd.ZstdOutputStream;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.SplittableRandom;

class CompressedStreamsTest {

    private static final String TEXT = "layer ".repeat(50);

    /** What the programs write for the text on their standard input. */
    enum Sample {
        GZIP("H4sIAAAAAAAAA8tJrEwtUsgZJYkgAZeWWkYsAQAA"),
        ZSTD("KLUv/QRYbQAAMGxheWVyIAEAI1FLEXyHzpQ="),
        ZSTD_WITHOUT_CHECKSUM("KLUv/QBYbQAAMGxheWVyIAEAI1FLEQ=="),
        ZSTD_LONG_25("KLUv/QR4bQAAMGxheWVyIAEAI1FLEXyHzpQ="),
        XZ_9(
                "/Td6WFoAAATm1rRGAgAhARwAAAAQz1jM4AErAA5dADYYS5jpw3aAt9oUTGAAAAAAWjXEuYtllM0AASqsAgAAAJFIvHqxxGf7AgAAAAAEWVo="),
        BZIP2("QlpoOTFBWSZTWZQZXC0AAGORgEAAIgQQICAAIKVDIMAxFiLUXkWotRfF3JFOFCQlBlcLQA==");

        final byte[] bytes;

        Sample(String base64) {
            bytes = Base64.getDecoder().decode(base64);
        }
    }

    private static byte[] decompress(byte[]... parts) throws IOException {
        var all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return CompressedStreams.decompress(new ByteArrayInputStream(all.toByteArray()))
                .readAllBytes();
    }

    /** Parallel compressors write one stream after another. */
    @ParameterizedTest
    @EnumSource
    void readsConcatenatedStreams(Sample sample) throws IOException {
        assertThat(decompress(sample.bytes, sample.bytes)).asString(UTF_8).isEqualTo(TEXT + TEXT);
    }

    @ParameterizedTest
    @EnumSource
    void failsOnATruncatedStream(Sample sample) {
        assertThatIOException()
                .isThrownBy(() -> decompress(Arrays.copyOf(sample.bytes, sample.bytes.length - 3)));
    }

    @Test
    void failsOnAWrongZstdChecksum() {
        var bytes = Sample.ZSTD.bytes.clone();
        bytes[bytes.length - 1]++;
        assertThatIOException()
                .isThrownBy(() -> decompress(bytes))
                .withMessageContaining("corrupt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "x^ starts as a zlib stream does"})
    void passesOtherDataThrough(String text) throws IOException {
        assertThat(decompress(text.getBytes(UTF_8))).asString(UTF_8).isEqualTo(text);
    }

    @Test
    void passesATarArchiveThroughWhoseFirstNameLooksLikeASignature() throws IOException {
        var archive = new ByteArrayOutputStream();
        try (var out = new TarArchiveOutputStream(archive)) {
            out.putArchiveEntry(new TarArchiveEntry("BZh91AY&SY"));
            out.closeArchiveEntry();
        }

        assertThat(decompress(archive.toByteArray())).isEqualTo(archive.toByteArray());
    }

    /** pzstd writes one before each frame, and zstd:chunked its table of contents at the end. */
    @Test
    void skipsSkippableFrames() throws IOException {
        var skippable = HexFormat.of().parseHex("532a4d1803000000010203");
        assertThat(decompress(skippable, Sample.ZSTD.bytes, skippable))
                .asString(UTF_8)
                .isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 300, 70_000, 3_000_000})
    void readsZstdFramesOfEverySize(int size) throws IOException {
        var data = new byte[size];
        var random = new SplittableRandom(size);
        for (int i = 0; i < size / 2; i++) {
            data[i] = (byte) random.nextInt(i < size / 4 ? 256 : 4);
        }
        var compressed = new ByteArrayOutputStream();
        try (var out = new ZstdOutputStream(compressed)) {
            out.write(data);
        }
        assertThat(Arrays.mismatch(decompress(compressed.toByteArray()), data)).isEqualTo(-1);
    }

    /** A window of 128 MiB, and single segments of 1 GiB and of 2^64 - 1 bytes. */
    @ParameterizedTest
    @ValueSource(strings = {"0088", "a000000040", "e0ffffffffffffffff"})
    void rejectsAZstdFrameThatWouldFillTheHeap(String header) {
        assertThatIOException()
                .isThrownBy(
                        () -> decompress(HexFormat.of().parseHex("28b52ffd" + header + "010000")))
                .withMessageContaining("more than 32 MiB");
    }
}
