package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An engine's programs as shell scripts, which do nothing until a test says what. */
record FakeEngineBinaries(Path folder) {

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

    static FakeEngineBinaries in(Path folder) throws IOException {
        var programs = new FakeEngineBinaries(Files.createDirectories(folder));
        for (var name : NAMES) {
            programs.write(name, "exit 0");
        }
        return programs;
    }

    void write(String name, String line) throws IOException {
        var file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + line + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
