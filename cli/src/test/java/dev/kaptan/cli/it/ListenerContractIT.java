package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.service.tls.SingleCertificateKeyManager;
import dev.kaptan.service.tls.TlsContexts;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.ssl.pem.PemContent;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.net.ssl.SSLContext;

/**
 * The contract of every listener (ADR 114). The listeners are those that the cluster's process has
 * open, and one whose protocol this test does not speak fails it. The process has a small heap and
 * few file descriptors, so that a listener without limits would use them up.
 */
@Tag("nightly")
@NeedsEngine
@Timeout(900)
class ListenerContractIT {

    private static final int FILES = 2048;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final InetSocketAddress MISBEHAVING = new InetSocketAddress("127.0.0.2", 0);
    private static final String UNFINISHED = "GET /metrics HTTP/1.1\r\nHost: a\r\n";
    private static final String DNS_QUERY =
            "id\1\0\0\1\0\0\0\0\0\0\12kubernetes\7default\3svc\7cluster\5local\0\0\1\0\1";

    private static LaunchedCluster cluster;
    private static long pid;
    private static String token;
    private static SSLContext certified;
    private static SSLContext anonymous;
    private static List<Listener> listeners;

    private final Queue<Socket> open = new ConcurrentLinkedQueue<>();

    private enum Protocol {
        HTTPS,
        MUTUAL_TLS,
        HTTP,
        DNS
    }

    /**
     * @param response how the response to a good client begins
     */
    private record Listener(InetSocketAddress address, Protocol protocol, String response) {

        static Listener identify(InetSocketAddress address) {
            for (var protocol : Protocol.values()) {
                var response =
                        new Listener(address, protocol, "")
                                .request(new InetSocketAddress(0), token);
                if (response.startsWith(protocol == Protocol.DNS ? "id" : "HTTP/1.1 ")) {
                    return new Listener(address, protocol, response);
                }
            }
            throw new AssertionError("this test does not speak the protocol of " + address);
        }

        /** Returns the first bytes of the response, or the error. */
        String request(InetSocketAddress source, String bearer) {
            try (var plain = connect(source);
                    var socket =
                            secure(plain, protocol == Protocol.HTTPS ? anonymous : certified)) {
                var input = socket.getInputStream();
                if (protocol == Protocol.DNS) {
                    write(socket, "\0" + (char) DNS_QUERY.length() + DNS_QUERY);
                    input.skipNBytes(2);
                    return new String(input.readNBytes(4), ISO_8859_1);
                }
                write(socket, UNFINISHED + "Authorization: Bearer " + bearer + "\r\n\r\n");
                return new String(input.readNBytes(12), ISO_8859_1);
            } catch (IOException e) {
                return e.toString();
            }
        }

        Socket connect(InetSocketAddress source) throws IOException {
            var socket = new Socket();
            socket.bind(source);
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket;
        }

        Socket secure(Socket plain, SSLContext tls) throws IOException {
            return protocol == Protocol.HTTP || protocol == Protocol.DNS
                    ? plain
                    : tls.getSocketFactory()
                            .createSocket(plain, "a.localhost", address.getPort(), true);
        }

        void assertServed() {
            assertThat(request(new InetSocketAddress(0), token)).as("%s", this).isEqualTo(response);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        cluster = LaunchedCluster.up(1, "--memory", "384Mi");
        pid =
                Long.parseLong(
                        Files.readString(cluster.dataDirectory().resolve("run/kaptan.pid"))
                                .strip());
        ExternalCommand.of("prlimit", "--pid=" + pid, "--nofile=" + FILES)
                .run(TestCluster.COMMAND_TIMEOUT)
                .orThrow();
        var store = cluster.environment();
        var certificate = store.get("ETCDCTL_CERT");
        var key = store.get("ETCDCTL_KEY");
        certified =
                TlsContexts.insecure(
                        new SingleCertificateKeyManager(
                                PemContent.load(Path.of(certificate)).getCertificates(),
                                PemContent.load(Path.of(key)).getPrivateKey()));
        anonymous = TlsContexts.insecure();
        cluster.get(
                "create",
                "clusterrolebinding",
                "a",
                "--clusterrole=cluster-admin",
                "--serviceaccount=default:default");
        token = cluster.get("create", "token", "default", "--duration=2h");

        int before = ListeningSockets.tcp(pid).size();
        cluster.get("create", "secret", "tls", "a", "--cert=" + certificate, "--key=" + key);
        cluster.get("create", "ingress", "a", "--rule=a.localhost/*=a:80,tls=a");
        cluster.apply(
                        """
                        apiVersion: v1
                        kind: Service
                        metadata: {name: a}
                        spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 8080}]}
                        """)
                .orThrow();
        // Two ports of the Ingress and one health check, each on loopback and on the Pod bridge.
        Polling.await("further listeners")
                .until(() -> ListeningSockets.tcp(pid).size() >= before + 6);
        listeners =
                inParallel(
                        ListeningSockets.tcp(pid).stream()
                                .<Callable<Listener>>map(each -> () -> Listener.identify(each))
                                .toList());
        assertThat(listeners).extracting(Listener::protocol).contains(Protocol.values());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** A port has one server, whatever the address. */
    static List<Listener> ports() {
        var seen = new HashSet<Integer>();
        return listeners.stream().filter(each -> seen.add(each.address().getPort())).toList();
    }

    @AfterEach
    void everyListenerStillServes() throws IOException {
        try {
            listeners.forEach(Listener::assertServed);
            assertThat(ProcessHandle.of(pid)).isPresent();
        } finally {
            for (var socket : open) {
                socket.close();
            }
        }
    }

    private static <T> List<T> inParallel(List<Callable<T>> tasks) throws Exception {
        var results = new ArrayList<T>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var result : threads.invokeAll(tasks)) {
                results.add(result.get());
            }
        }
        return results;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    @ParameterizedTest
    @MethodSource("ports")
    void moreSilentConnectionsThanTheProcessHasFiles(Listener listener) throws IOException {
        for (int i = 0; i < FILES + 100; i++) {
            open.add(listener.connect(MISBEHAVING));
        }
    }

    /** Short fields take the most memory. The sizes are just below those that listeners accept. */
    @ParameterizedTest
    @MethodSource("ports")
    void largeUnfinishedHeaders(Listener listener) throws IOException {
        for (int kibibytes : List.of(1000, 250, 30)) {
            var head = UNFINISHED + "a:b\r\n".repeat(kibibytes * 1024 / 5);
            for (int i = 0; i < Math.min(400, 30_000 / kibibytes); i++) {
                var plain = listener.connect(MISBEHAVING);
                open.add(plain);
                try {
                    write(listener.secure(plain, anonymous), head);
                } catch (IOException _) {
                    // The listener has rejected it.
                }
            }
            listener.assertServed();
        }
    }

    @ParameterizedTest
    @MethodSource("ports")
    void wrongTokens(Listener listener) throws InterruptedException {
        var done = new AtomicBoolean();
        var rejections = new CountDownLatch(64);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < 32; i++) {
                    threads.execute(() -> {
                        while (!done.get()) {
                            listener.request(MISBEHAVING, "wrong" + System.nanoTime());
                            rejections.countDown();
                        }
                    });
                }
                rejections.await();
                for (int i = 0; i < 10; i++) {
                    listener.assertServed();
                }
            } finally {
                done.set(true);
            }
        }
    }

    @Test
    void silentAndSlowClientsAreDisconnected() throws Exception {
        var clients = new ArrayList<Callable<Void>>();
        for (var listener : listeners) {
            for (var drip : List.of("", "a")) {
                clients.add(() -> {
                    assertThat(isDisconnected(listener, drip))
                            .as("%s, sending '%s'", listener, drip)
                            .isTrue();
                    return null;
                });
            }
        }
        inParallel(clients);
    }

    private static boolean isDisconnected(Listener listener, String drip) {
        long end = System.nanoTime() + Duration.ofSeconds(70).toNanos();
        try (var plain = listener.connect(MISBEHAVING)) {
            var socket = drip.isEmpty() ? plain : listener.secure(plain, anonymous);
            write(socket, drip.isEmpty() ? "" : UNFINISHED);
            socket.setSoTimeout(1000);
            while (System.nanoTime() - end < 0) {
                try {
                    write(socket, drip);
                    if (socket.getInputStream().read() < 0) {
                        return true;
                    }
                } catch (SocketTimeoutException _) {
                    // The connection is still open.
                }
            }
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    @Test
    void datagramsFromMorePortsThanTheProcessHasFiles() throws IOException {
        for (var address : ListeningSockets.udp(pid)) {
            for (int i = 0; i < FILES + 100; i++) {
                try (var socket = new DatagramSocket(MISBEHAVING)) {
                    var query =
                            DNS_QUERY
                                    .replace("kubernetes", "%010d".formatted(i))
                                    .getBytes(ISO_8859_1);
                    socket.send(new DatagramPacket(query, query.length, address));
                }
            }
        }
    }
}
