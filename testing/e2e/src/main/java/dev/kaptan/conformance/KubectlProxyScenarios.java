package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Conformance tests for {@code kubectl proxy}, which exposes the API without credentials. */
final class KubectlProxyScenarios {

    private static final String PREFIX = "[sig-cli] Kubectl client Proxy server should support ";
    private static final Pattern ADDRESS = Pattern.compile("Starting to serve on .*:(\\d+)");

    private KubectlProxyScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                KubectlCommandScenarios.test(
                        PREFIX + "--unix-socket", KubectlProxyScenarios::unixSocket),
                KubectlCommandScenarios.test(
                        PREFIX + "proxy with --port 0", KubectlProxyScenarios::anyPort));
    }

    private static void unixSocket(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        Path socket = kubectl.path("socket");
        kubectl.background("proxy", "--unix-socket=" + socket);
        ClusterFixture.await("the proxy listens", () -> Files.exists(socket));
        requireVersions(UnixDomainSocketAddress.of(socket));
    }

    private static void anyPort(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        Path output = kubectl.background("proxy", "--port=0", "--disable-filter=true");
        ClusterFixture.await("the proxy names its port", () -> port(output) > 0);
        requireVersions(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(output)));
    }

    private static int port(Path output) {
        try {
            var found = ADDRESS.matcher(Files.readString(output));
            return found.find() ? Integer.parseInt(found.group(1)) : 0;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static void requireVersions(SocketAddress address) throws IOException {
        try (var channel = SocketChannel.open(address)) {
            String request = "GET /api/ HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            channel.write(ByteBuffer.wrap(request.getBytes(UTF_8)));
            String response = new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
            Expect.that(response.contains("APIVersions"), "the versions of the API", response);
        }
    }
}
