package dev.kaptan.gateway.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

class ReloadingValueTest {

    @TempDir private Path folder;
    private final List<Boolean> changes = new ArrayList<>();
    private Path file;
    private ReloadingValue<Integer> number;

    @BeforeEach
    void begin() throws IOException {
        file = Files.writeString(folder.resolve("number"), "1");
        number = new ReloadingValue<>(List.of(file), _ -> List.of(), _ -> read(), changes::add);
    }

    private int read() {
        try {
            return Integer.parseInt(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void poll(int times) {
        poll(number, times);
    }

    private static void poll(ReloadingValue<?> value, int times) {
        for (int i = 0; i < times; i++) {
            value.poll();
        }
    }

    @Test
    void aChangeAppliesOnceTheFileIsStable() throws IOException {
        poll(3);
        Files.writeString(file, "2");
        poll(1);
        assertThat(number.get()).as("somebody may still write").isEqualTo(1);
        Files.writeString(file, "23");
        poll(1);
        assertThat(number.get()).isEqualTo(1);
        poll(1);
        assertThat(number.get()).isEqualTo(23);
        poll(3);
        assertThat(changes).containsExactly(true);
    }

    @Test
    void invalidContentKeepsTheValueAndIsReportedOnce() throws IOException {
        Files.writeString(file, "many");
        poll(5);
        Files.delete(file);
        poll(5);
        assertThat(number.get()).isEqualTo(1);
        assertThat(changes).containsExactly(false, false);

        Files.writeString(file, "1");
        poll(2);
        assertThat(changes)
                .as("the file is as it was, and said so")
                .containsExactly(false, false, true);
    }

    @Test
    void anInvalidFileFailsStartup() throws IOException {
        Files.writeString(file, "many");
        assertThatThrownBy(() ->
                        new ReloadingValue<>(
                                List.of(file), _ -> List.of(), _ -> read(), changes::add))
                .isInstanceOf(NumberFormatException.class);
    }

    /** Models, for example, a configuration that refers to certificate files. */
    private record ReferencedFile(Path file, String text) {}

    private ReferencedFile named() {
        try {
            Path other = folder.resolve(Files.readString(file));
            return new ReferencedFile(other, Files.readString(other));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void referencedFilesAreWatchedToo() throws IOException {
        Path a = Files.writeString(folder.resolve("a"), "first");
        Files.writeString(file, "a");
        var text =
                new ReloadingValue<ReferencedFile>(
                        List.of(file),
                        referencedFile -> List.of(referencedFile.file()),
                        _ -> named(),
                        changes::add);
        assertThat(text.get().text()).isEqualTo("first");
        Files.writeString(a, "second");
        poll(text, 3);
        assertThat(text.get().text()).isEqualTo("second");

        Files.writeString(file, "b");
        poll(text, 3);
        assertThat(text.get().text()).as("b is not there yet").isEqualTo("second");
        Files.writeString(folder.resolve("b"), "third");
        poll(text, 3);
        assertThat(text.get().text()).isEqualTo("third");

        Files.writeString(a, "of no use");
        poll(text, 3);
        assertThat(changes).containsExactly(true, false, true);
    }
}
