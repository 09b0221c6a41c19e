package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An engine's programs as shell scripts, which do nothing unless a test defines them. */
record FakeEngineBinaries(Path directory) {

    private static final List<String> NAMES =
            List.of(
                    "containerd",
                    "containerd-shim-runc-v2",
                    "ctr",
                    "runc",
                    "iptables",
                    "bridge",
                    "host-local",
                    "portmap",
                    "loopback");

    static FakeEngineBinaries in(Path directory) throws IOException {
        var programs = new FakeEngineBinaries(Files.createDirectories(directory));
        for (var name : NAMES) {
            programs.write(name, "exit 0");
        }
        return programs;
    }

    void write(String name, String line) throws IOException {
        var file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + line + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
