package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class HostNameTest {

    @TempDir Path scratch;

    /** The name does not resolve, as on many hosts in a home network. */
    @Test
    void doesNotResolveTheName() throws IOException {
        assertThat(name("no-address.invalid\n")).isEqualTo("no-address.invalid");
    }

    @Test
    void fallsBackToLocalhostForAnUnnamedHost() throws IOException {
        assertThat(name("")).isEqualTo("localhost");
        assertThat(name("(none)\n")).isEqualTo("localhost");
        assertThat(HostName.read(scratch.resolve("missing"))).isNotEmpty();
    }

    private String name(String kernel) throws IOException {
        return HostName.read(Files.writeString(scratch.resolve("hostname"), kernel));
    }
}
