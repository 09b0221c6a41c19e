package dev.kaptan.client.connect;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.service.FileLimit;

import io.fabric8.kubernetes.client.Config;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/**
 * Detects the algorithm of a client key, because fabric8 otherwise assumes that every PKCS#8 key is
 * RSA.
 */
final class KeyAlgorithmDetector {
    private KeyAlgorithmDetector() {}

    /** Returns {@code EC} or {@code RSA}, or null if there is no client key. */
    static @Nullable String of(Config config) throws IOException {
        var pem = pem(config);
        return pem == null ? null : of(pem);
    }

    private static @Nullable String pem(Config config) throws IOException {
        var data = config.getClientKeyData();
        if (data != null) {
            return new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
        }
        var file = config.getClientKeyFile();
        return file == null ? null : FileLimit.SETTINGS.readString(Path.of(file));
    }

    static String of(String pem) {
        var pkcs8 = PemBlock.first(pem, "PRIVATE KEY");
        return PemBlock.first(pem, "EC PRIVATE KEY") != null
                        || (pkcs8 != null && isEllipticCurve(pkcs8))
                ? "EC"
                : "RSA";
    }

    private static boolean isEllipticCurve(PemBlock key) {
        try {
            KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key.content()));
            return true;
        } catch (GeneralSecurityException other) {
            return false;
        }
    }
}
