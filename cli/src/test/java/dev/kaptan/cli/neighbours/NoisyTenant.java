package dev.kaptan.cli.neighbours;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

import javax.net.ssl.SSLContext;

/**
 * A client for a ServiceAccount with full permissions, which makes requests without regard for
 * other tenants.
 */
final class NoisyTenant implements AutoCloseable {

    static final String NAME = "loud";

    private static final int CONCURRENCY = 16;

    private static final String ACCOUNT =
            """
            apiVersion: v1
            kind: List
            items:
              - {apiVersion: v1, kind: Namespace, metadata: {name: loud}}
              - {apiVersion: v1, kind: ServiceAccount, metadata: {name: loud, namespace: loud}}
              - apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: loud}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: ServiceAccount, name: loud, namespace: loud}]
            """;

    private final URI server;
    private final String token;
    private final SSLContext tls;
    private final HttpClient client;
    private final List<Socket> open = new ArrayList<>();

    /**
     * @param kubeconfig an admin kubeconfig
     */
    NoisyTenant(URI server, Path kubeconfig) throws IOException, GeneralSecurityException {
        this.server = server;
        var credentials = new Credentials.Kubeconfig(kubeconfig);
        try (var administrator = KubernetesClientFactory.open(credentials, NAME)) {
            administrator.load(new ByteArrayInputStream(ACCOUNT.getBytes(UTF_8))).create();
            token =
                    administrator
                            .serviceAccounts()
                            .inNamespace(NAME)
                            .withName(NAME)
                            .tokenRequest(
                                    new TokenRequestBuilder()
                                            .withNewSpec()
                                            .withExpirationSeconds(7200L)
                                            .endSpec()
                                            .build())
                            .getStatus()
                            .getToken();
            tls =
                    SSLUtils.sslContext(
                            new ConfigBuilder(Config.empty())
                                    .withMasterUrl(server.toString())
                                    .withCaCertData(
                                            administrator.getConfiguration().getCaCertData())
                                    .build());
        }
        client = HttpClient.newBuilder().sslContext(tls).build();
    }

    /** The status code and body of a response. */
    record Response(int code, String text) {}

    Response send(String method, String path, String type, String body)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(server.resolve(path))
                        .timeout(Duration.ofMinutes(2))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", type)
                        .method(method, BodyPublishers.ofString(body));
        var response = client.send(request.build(), BodyHandlers.ofString());
        return new Response(response.statusCode(), response.body());
    }

    Response create(String path, String json) throws IOException, InterruptedException {
        return send("POST", path, "application/json", json);
    }

    /** Waits until an object contains the given text. */
    void await(String path, String text) throws IOException, InterruptedException {
        Polling.await(text)
                .until(
                        () -> send("GET", path, "application/json", "").text(),
                        seen -> seen.contains(text));
    }

    /** Runs a task many times, several of them concurrently. */
    static <T> List<T> runConcurrently(int times, IndexedTask<T> work) throws InterruptedException {
        try (var threads = Executors.newFixedThreadPool(CONCURRENCY)) {
            var calls = new ArrayList<Callable<T>>();
            for (int i = 0; i < times; i++) {
                int number = i;
                calls.add(() -> work.run(number));
            }
            var results = new ArrayList<T>();
            for (var future : threads.invokeAll(calls)) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new AssertionError("a client failed", e.getCause());
        }
    }

    /** A task that receives its index. */
    interface IndexedTask<T> {
        T run(int number) throws Exception;
    }

    /** Opens a connection, writes all or part of a request, and leaves the connection open. */
    Socket openAndAbandon(String head, String body) throws IOException {
        var socket = tls.getSocketFactory().createSocket(server.getHost(), server.getPort());
        synchronized (open) {
            open.add(socket);
        }
        var request =
                head + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " + token + "\r\n" + body;
        socket.getOutputStream().write(request.getBytes(UTF_8));
        socket.getOutputStream().flush();
        return socket;
    }

    /** Opens a connection without TLS, writes some text, and leaves the connection open. */
    Socket openPlainAndAbandon(String text) throws IOException {
        var socket = new Socket(server.getHost(), server.getPort());
        synchronized (open) {
            open.add(socket);
        }
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    /** Closes the connections that were left open. */
    void closeAbandoned() {
        synchronized (open) {
            for (var socket : open) {
                try {
                    socket.close();
                } catch (IOException gone) {
                    // already closed, which is the goal
                }
            }
            open.clear();
        }
    }

    @Override
    public void close() {
        closeAbandoned();
        client.shutdownNow();
    }
}
