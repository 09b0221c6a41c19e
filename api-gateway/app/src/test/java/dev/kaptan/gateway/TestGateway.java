package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.service.tls.TlsContexts;
import dev.kaptan.testing.Polling;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

import javax.net.ssl.SSLContext;

/** Runs a gateway for tests on a free port over TLS, with an engine that the test chooses. */
public final class TestGateway implements AutoCloseable {

    /** The bearer token of {@code kubernetes-admin}. */
    public static final String ADMIN_TOKEN = "administrator";

    final TestPki pki;
    private final ConfigurableApplicationContext context;
    private final int port;
    private final SSLContext untrustedTls;

    public static TestGateway start(
            Path folder,
            Function<dev.kaptan.api.engine.ApiServerConfig, ApiServer> engine,
            String... more)
            throws IOException {
        return new TestGateway(
                folder,
                engine,
                beans ->
                        beans.registerBean(
                                KeyValueStore.class,
                                () -> new InMemoryKeyValueStore(Clock.systemUTC())),
                more);
    }

    /** Starts a gateway with the real engine and a bean of an application. */
    static <T> TestGateway withBean(Path folder, Class<T> type, T bean) throws IOException {
        return new TestGateway(
                folder,
                ApiServer::start,
                beans -> {
                    beans.registerBean(
                            KeyValueStore.class,
                            () -> new InMemoryKeyValueStore(Clock.systemUTC()));
                    beans.registerBean(type, () -> bean);
                });
    }

    /** Starts a gateway with the real engine and an application's configuration class. */
    static TestGateway withBeans(Path folder, Class<?> configuration) throws IOException {
        return start(folder, ApiServer::start, "--spring.main.sources=" + configuration.getName());
    }

    /** Starts one of several gateways on a shared store, which the test must close. */
    static TestGateway on(KeyValueStore store, Path folder, String... more) throws IOException {
        return new TestGateway(
                folder,
                ApiServer::start,
                beans ->
                        beans.registerBean(
                                KeyValueStore.class,
                                () -> store,
                                bean -> bean.setDestroyMethodName("")),
                more);
    }

    private TestGateway(
            Path folder,
            Function<dev.kaptan.api.engine.ApiServerConfig, ApiServer> engine,
            Consumer<GenericApplicationContext> store,
            String... more)
            throws IOException {
        pki = TestPki.in(folder, "ca");
        var server = pki.server("apiserver", "localhost");
        var tokens =
                Files.writeString(
                        folder.resolve("tokens.csv"),
                        "secret-1,bob,uid-7,\"dev,ops\"\nroot-token,root,,\"system:masters\"\n"
                                + ADMIN_TOKEN
                                + ",kubernetes-admin,,system:masters\n");
        var args =
                new ArrayList<>(
                        List.of(
                                "--kaptan.gateway.listen=127.0.0.1:0",
                                "--kaptan.gateway.tls.certificate=" + server.certificate(),
                                "--kaptan.gateway.tls.key=" + server.key(),
                                "--kaptan.gateway.tls.client-ca=" + pki.authorityFile(),
                                "--kaptan.gateway.store.endpoints=http://127.0.0.1:1",
                                "--kaptan.gateway.service-account.signing-key=" + pki.signingKey(),
                                "--kaptan.gateway.token-file=" + tokens));
        for (var replacement : more) {
            args.removeIf(arg -> arg.startsWith(replacement.split("=", 2)[0] + "="));
        }
        args.addAll(List.of(more));
        var application = GatewayApplication.application();
        application.addInitializers(created -> {
            var beans = (GenericApplicationContext) created;
            store.accept(beans);
            beans.registerBean(Gateway.EngineFactory.class, () -> engine::apply);
        });
        context = application.run(args.toArray(String[]::new));
        port = bean(Gateway.class).server().listener().port();
        var anonymous = TestPki.in(Files.createDirectory(folder.resolve("stranger")), "other-ca");
        var unused = anonymous.client("CN=nobody");
        untrustedTls =
                PemFiles.clientContext(unused.certificate(), unused.key(), pki.authorityFile());
        awaitEngine(bean(Gateway.class).engine());
    }

    private static void awaitEngine(dev.kaptan.gateway.engine.EngineStarter engine) {
        Polling.await("the engine").until(engine::isRunning);
    }

    URI uri(String path) {
        return URI.create("https://127.0.0.1:" + port + path);
    }

    public int port() {
        return port;
    }

    /** Applies to new connections only. */
    void setIdleTimeout(Duration timeout) {
        connector().setIdleTimeout(timeout.toMillis());
    }

    /** Closes all current client connections. */
    void dropConnections() {
        connector().getConnectedEndPoints().forEach(EndPoint::close);
    }

    private AbstractConnector connector() {
        return bean(Gateway.class).server().listener().connector();
    }

    /**
     * Makes a loopback server the endpoint of a Service in the {@code default} namespace, bypassing
     * the validation that rejects such addresses.
     */
    void addLoopbackEndpoint(String service, int port) {
        var slice =
                """
                {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
                 "metadata": {"name": "%1$s-1", "namespace": "default", "uid": "%1$s",
                  "labels": {"kubernetes.io/service-name": "%1$s"}},
                 "addressType": "IPv4", "ports": [{"name": "", "port": %2$d, "protocol": "TCP"}],
                 "endpoints": [{"addresses": ["127.0.0.1"]}]}
                """
                        .formatted(service, port);
        bean(KeyValueStore.class)
                .put(
                        "/registry/endpointslices/default/" + service + "-1",
                        Json.bytes(Json.parseObject(slice.getBytes(StandardCharsets.UTF_8))),
                        0);
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    /** Returns a client that presents a certificate with this subject. */
    HttpClient clientOf(String subject) {
        return client(pki.client(subject));
    }

    HttpClient admin() {
        return clientOf("CN=admin,O=system:masters");
    }

    HttpClient client(TestPki.Identity identity) {
        return client(tls(identity));
    }

    SSLContext tls(TestPki.Identity identity) {
        return PemFiles.clientContext(identity.certificate(), identity.key(), pki.authorityFile());
    }

    /** Returns a client whose certificate is not signed by any CA that the gateway trusts. */
    HttpClient untrustedClient() {
        return client(untrustedTls);
    }

    /** Returns a client without a certificate. */
    HttpClient withoutCertificate() {
        return client(
                TlsContexts.client(
                        null,
                        TlsContexts.trustManager(PemFiles.certificates(pki.authorityFile()))));
    }

    private static HttpClient client(SSLContext tls) {
        return HttpClient.newBuilder()
                .sslContext(tls)
                .connectTimeout(Duration.ofMinutes(1))
                .build();
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(uri(path)).timeout(Duration.ofMinutes(2));
    }

    HttpResponse<String> get(HttpClient client, String path, String... headers)
            throws IOException, InterruptedException {
        var request = request(path);
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        context.close();
    }
}
