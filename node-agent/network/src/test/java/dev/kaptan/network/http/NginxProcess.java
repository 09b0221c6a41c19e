package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;

/** The real nginx on a loopback port, as {@code tools/install-test-tools} installs it. */
public record NginxProcess(Process process, int port) implements AutoCloseable {

    private static final String CONFIGURATION =
            """
            daemon off; master_process off; pid nginx.pid; error_log stderr crit;
            events {}
            http {
              access_log off; client_max_body_size 0;
              client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi; scgi_temp_path scgi;
              %s
            }
            """;

    /**
     * @param servers returns the content of the {@code http} block for the port
     */
    public static NginxProcess start(Path directory, IntFunction<String> servers)
            throws IOException {
        int port = FreePort.any();
        Files.writeString(
                directory.resolve("nginx.conf"), CONFIGURATION.formatted(servers.apply(port)));
        var program = Path.of(ExternalCommand.TOOLS, "nginx");
        assertThat(program).as("run tools/install-test-tools").isExecutable();
        var process =
                new ProcessBuilder(
                                program.toString(),
                                "-p",
                                directory.toString(),
                                "-c",
                                "nginx.conf",
                                "-e",
                                "stderr")
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        Polling.await("nginx")
                .until(() -> !process.isAlive() || Files.exists(directory.resolve("nginx.pid")));
        return new NginxProcess(process, port);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
