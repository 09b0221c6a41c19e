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

    private void look(int times) {
        look(number, times);
    }

    private static void look(ReloadingValue<?> value, int times) {
        for (int i = 0; i < times; i++) {
            value.look();
        }
    }

    @Test
    void aChangeHoldsOnceTheFileRests() throws IOException {
        look(3);
        Files.writeString(file, "2");
        look(1);
        assertThat(number.get()).as("somebody may still write").isEqualTo(1);
        Files.writeString(file, "23");
        look(1);
        assertThat(number.get()).isEqualTo(1);
        look(1);
        assertThat(number.get()).isEqualTo(23);
        look(3);
        assertThat(changes).containsExactly(true);
    }

    @Test
    void whatCannotBeUsedLeavesTheValueAndIsToldOnce() throws IOException {
        Files.writeString(file, "many");
        look(5);
        Files.delete(file);
        look(5);
        assertThat(number.get()).isEqualTo(1);
        assertThat(changes).containsExactly(false, false);

        Files.writeString(file, "1");
        look(2);
        assertThat(changes)
                .as("the file is as it was, and said so")
                .containsExactly(false, false, true);
    }

    @Test
    void aBadFileStopsTheStart() throws IOException {
        Files.writeString(file, "many");
        assertThatThrownBy(() ->
                        new ReloadingValue<>(
                                List.of(file), _ -> List.of(), _ -> read(), changes::add))
                .isInstanceOf(NumberFormatException.class);
    }

    /** Such as a configuration with the certificates that it names. */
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
    void filesThatAFileNamesAreFollowedToo() throws IOException {
        Path a = Files.writeString(folder.resolve("a"), "first");
        Files.writeString(file, "a");
        var text =
                new ReloadingValue<ReferencedFile>(
                        List.of(file), named -> List.of(named.file()), _ -> named(), changes::add);
        assertThat(text.get().text()).isEqualTo("first");
        Files.writeString(a, "second");
        look(text, 3);
        assertThat(text.get().text()).isEqualTo("second");

        Files.writeString(file, "b");
        look(text, 3);
        assertThat(text.get().text()).as("b is not there yet").isEqualTo("second");
        Files.writeString(folder.resolve("b"), "third");
        look(text, 3);
        assertThat(text.get().text()).isEqualTo("third");

        Files.writeString(a, "of no use");
        look(text, 3);
        assertThat(changes).containsExactly(true, false, true);
    }
}
