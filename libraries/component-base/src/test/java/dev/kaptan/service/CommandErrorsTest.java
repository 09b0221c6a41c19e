package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.UserException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

class CommandErrorsTest {

    static Stream<Exception> expected() {
        return Stream.of(
                new UserException("try that"),
                new IOException("try that"),
                new UncheckedIOException("try that", new IOException()),
                new CompletionException(new UserException("try that")));
    }

    @ParameterizedTest
    @MethodSource("expected")
    void aMistakeOrAFailureOfTheEnvironmentIsItsMessage(Exception failure) {
        assertThat(CommandErrors.describe(failure)).isEqualTo("try that");
    }

    static Stream<Exception> bugs() {
        return Stream.of(
                new IllegalArgumentException("first\nsecond"),
                new NullPointerException(),
                new CompletionException(new NoSuchElementException()));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void aBugSaysSoInOneLineAndSavesItsTrace(Exception failure) throws IOException {
        var line = CommandErrors.describe(failure);

        var trace = Path.of(line.substring(line.lastIndexOf(" with ") + " with ".length()));
        try {
            assertThat(line).hasLineCount(1).contains("this is a bug in Kaptan");
            assertThat(trace).content().contains("at " + getClass().getName() + ".bugs");
        } finally {
            Files.delete(trace);
        }
    }
}
