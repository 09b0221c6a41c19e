package dev.kaptan.network.http;

import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A certificate chain and private key from a {@code kubernetes.io/tls} Secret. */
public record TlsCertificate(List<X509Certificate> chain, PrivateKey key) {

    public TlsCertificate {
        chain = List.copyOf(chain);
    }

    /**
     * Parses a Secret.
     *
     * @throws IllegalArgumentException if it has no usable certificate and key
     */
    public static TlsCertificate of(Secret secret) {
        var data = secret.getData();
        var chain = read(data, "tls.crt", PemContent::getCertificates);
        var key = read(data, "tls.key", PemContent::getPrivateKey);
        if (chain == null || chain.isEmpty() || key == null) {
            throw new IllegalArgumentException("it has no certificate or no key");
        }
        return new TlsCertificate(chain, key);
    }

    private static <T> @Nullable T read(
            Map<String, String> data, String name, Function<PemContent, @Nullable T> parser) {
        var text = data == null ? null : data.get(name);
        if (text == null || text.isEmpty()) {
            throw new IllegalArgumentException(name + " is missing");
        }
        try {
            var decoded = new String(Base64.getDecoder().decode(text), StandardCharsets.US_ASCII);
            return parser.apply(PemContent.of(decoded));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(name + " cannot be read: " + e.getMessage(), e);
        }
    }
}
