package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

class FileErrorsTest {

    @Test
    void givesTheReasonThatTheJdkOmits(@TempDir Path directory) throws IOException {
        var file = Files.write(directory.resolve("file"), new byte[] {-1});
        var absent = directory.resolve("absent");
        assertThat(message(() -> Files.delete(absent)))
                .isEqualTo(absent + ": no such file or directory");
        assertThat(message(() -> Files.createFile(file))).isEqualTo(file + ": already exists");
        assertThat(message(() -> Files.list(file).close())).isEqualTo(file + ": not a directory");
        assertThat(message(() -> Files.delete(directory)))
                .isEqualTo(directory + ": directory not empty");
        assertThat(message(() -> Files.readString(file))).isEqualTo("not UTF-8 text");
        assertThat(message(() -> FileLimit.SETTINGS.readString(file)))
                .isEqualTo(file + ": not UTF-8 text");
        assertThat(message(() -> FileLimit.SETTINGS.readString(directory)))
                .startsWith(directory + ": ");
        assertThat(message(() -> FileLimit.SETTINGS.readString(absent)))
                .isEqualTo(absent + ": no such file or directory");
        assertThat(FileErrors.message(new AccessDeniedException("a")))
                .isEqualTo("a: permission denied");
    }

    @Test
    void keepsAReasonThatIsGiven() {
        assertThat(FileErrors.message(new AccessDeniedException("a", null, "is locked")))
                .isEqualTo("a: is locked");
        assertThat(FileErrors.message(new IOException("disk full"))).isEqualTo("disk full");
    }

    private static String message(ThrowingCallable action) {
        return FileErrors.message(catchException(action));
    }
}
