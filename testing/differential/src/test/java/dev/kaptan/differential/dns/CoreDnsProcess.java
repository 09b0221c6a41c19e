package dev.kaptan.differential.dns;

import dev.kaptan.differential.UpstreamControlPlane;
import dev.kaptan.testing.FreePort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** CoreDNS on a loopback port. */
record CoreDnsProcess(Process process, int port) implements AutoCloseable {

    private static final Path PROGRAM =
            UpstreamControlPlane.installed("KAPTAN_COREDNS", "coredns").resolve("bin/coredns");

    /**
     * @param corefile the configuration, with {@code PORT} in place of the port
     */
    static CoreDnsProcess start(Path directory, String corefile) throws IOException {
        int port = FreePort.any();
        var file = directory.resolve("Corefile-" + port);
        Files.writeString(file, corefile.replace("PORT", Integer.toString(port)));
        var process =
                new ProcessBuilder(PROGRAM.toString(), "-conf", file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(port + ".log").toFile())
                        .start();
        return new CoreDnsProcess(process, port);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
