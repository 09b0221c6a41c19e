package dev.kaptan.differential;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.gateway.GatewayApplication;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.stream.Stream;

/**
 * Kaptan's Spring Boot gateway over HTTPS, on a store in memory, with the settings of {@link
 * UpstreamControlPlane}.
 */
public final class GatewayControlPlane implements AutoCloseable {

    private static final String TOKEN = "administrator";

    private final ConfigurableApplicationContext gateway;
    private final ApiClient client;

    /**
     * @param directory an empty directory for keys
     */
    public GatewayControlPlane(Path directory) throws Exception {
        var keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        var key =
                pem(directory.resolve("server.key"), "PRIVATE KEY", keys.getPrivate().getEncoded());
        var certificate = pem(directory.resolve("server.crt"), "CERTIFICATE", selfSigned(keys));
        pem(directory.resolve("server.pub"), "PUBLIC KEY", keys.getPublic().getEncoded());
        var tokens =
                Files.writeString(
                        directory.resolve("tokens.csv"),
                        TOKEN + ",kubernetes-admin,,system:masters\n");
        int port = UpstreamControlPlane.freePort();
        var arguments =
                Stream.of(
                                "listen=127.0.0.1:" + port,
                                "tls.certificate=" + certificate,
                                "tls.key=" + key,
                                "tls.client-ca=" + certificate,
                                "token-file=" + tokens,
                                "service-account.signing-key=" + key,
                                "service-cidr=10.96.0.0/16",
                                "store.endpoints=http://127.0.0.1:1",
                                "kubernetes-version=" + KubernetesRelease.V1_34)
                        .map("--kaptan.gateway."::concat)
                        .toArray(String[]::new);
        var store =
                new SpringApplicationRunListener() {
                    @Override
                    public void contextPrepared(ConfigurableApplicationContext context) {
                        ((GenericApplicationContext) context)
                                .registerBean(
                                        KeyValueStore.class,
                                        () -> new InMemoryKeyValueStore(Clock.systemUTC()));
                    }
                };
        gateway =
                SpringApplication.withHook(
                        application -> store, () -> GatewayApplication.start(arguments));
        client = new ApiClient("https://127.0.0.1:" + port, TOKEN);
        client.awaitSuccess("/readyz");
    }

    private static byte[] selfSigned(KeyPair keys) throws Exception {
        var name = new X500Name("CN=gateway");
        var now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(now),
                        Date.from(now.plus(Duration.ofDays(1))),
                        name,
                        keys.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withRSA").build(keys.getPrivate()))
                .getEncoded();
    }

    private static Path pem(Path file, String type, byte[] der) throws IOException {
        return Files.writeString(
                file,
                "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                        .formatted(type, Base64.getMimeEncoder().encodeToString(der)));
    }

    public ApiClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
        gateway.close();
    }
}
