package dev.kaptan.state.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

class ChecksummedTextFileTest {

    private static final String TEXT = "#0123456789abcdef";

    @TempDir private Path directory;
    private Path file;

    @BeforeEach
    void write() throws IOException {
        file = directory.resolve("member");
        ChecksummedTextFile.write(file, TEXT);
    }

    @Test
    void roundTrips() throws IOException {
        assertThat(ChecksummedTextFile.read(file)).isEqualTo(TEXT);
        ChecksummedTextFile.write(file, "ağ 1");
        assertThat(ChecksummedTextFile.read(file)).isEqualTo("ağ 1");
        assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
    }

    @Test
    void neverReturnsWrongTextAfterABitFlip() throws IOException {
        var whole = Files.readAllBytes(file);
        for (int bit = 0; bit < whole.length * 8; bit++) {
            var damaged = whole.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            Files.write(file, damaged);
            assertRejected("bit " + bit);
        }
    }

    /**
     * The exception is a truncation that leaves a valid file in the old format without a checksum.
     */
    @Test
    void neverReturnsWrongTextAfterTruncation() throws IOException {
        var whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            if (length == TEXT.length() + 1) {
                assertThat(ChecksummedTextFile.read(file)).isEqualTo(TEXT);
            } else {
                assertRejected("cut to " + length);
            }
        }
    }

    @Test
    void acceptsOnlyASingleLine() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ChecksummedTextFile.write(file, "one\ntwo"))
                .withMessageContaining("not one line");
        assertThatIllegalArgumentException().isThrownBy(() -> ChecksummedTextFile.write(file, " "));
    }

    private void assertRejected(String what) {
        assertThatIOException()
                .as(what)
                .isThrownBy(() -> ChecksummedTextFile.read(file))
                .withMessageStartingWith(file + " is damaged");
    }
}
