package dev.kaptan.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/** Starts server Pods and connects to them. */
public final class TestServers {

    /** Serves its {@code /etc} at port 8080. */
    public static final List<String> WEB =
            List.of(
                    "sh",
                    "-c",
                    "trap 'exit 0' TERM; httpd -p 8080 -h /etc; while true; do sleep 10 & wait $!;"
                            + " done");

    private TestServers() {}

    /** Starts a Pod with one container and returns the container's ID. */
    public static String start(
            ContainerRuntime runtime, SandboxSpec sandbox, List<String> command) {
        var spec = TestSpecs.container(sandbox.pod(), runtime.image(TestSpecs.BUSYBOX), command);
        String id = runtime.createContainer(runtime.runSandbox(sandbox), spec);
        runtime.startContainer(id);
        return id;
    }

    public static boolean connects(String address, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), 500);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
