package dev.kaptan.gateway.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;

import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * Encrypts and authenticates state that the browser keeps (RFC 7516), so that any replica of the
 * gateway can continue a login. Thread-safe.
 */
final class Sealer {

    private static final JWEHeader HEADER =
            new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM);
    private static final int KEY_BYTES = 32;
    private static final String EXPIRY = "exp";

    private final SecretKey key;
    private final Duration lifetime;
    private final InstantSource clock;

    /**
     * @param purpose selects the derived key, so that state cannot be used for another purpose
     */
    Sealer(PrivateKey sharedKey, String purpose, Duration lifetime, InstantSource clock) {
        var derivation =
                HKDFParameterSpec.ofExtract()
                        .addIKM(sharedKey.getEncoded())
                        .thenExpand(purpose.getBytes(UTF_8), KEY_BYTES);
        try {
            this.key = KDF.getInstance("HKDF-SHA256").deriveKey("AES", derivation);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        this.lifetime = lifetime;
        this.clock = clock;
    }

    /** State that comes from {@link #open} keeps its expiry. */
    String seal(ObjectNode state) {
        var expiring = Json.object().put(EXPIRY, clock.instant().plus(lifetime).getEpochSecond());
        var sealed = new JWEObject(HEADER, new Payload(Json.bytes(expiring.setAll(state))));
        try {
            sealed.encrypt(new DirectEncrypter(key));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return sealed.serialize();
    }

    /** Returns null if the text is missing, forged or expired. */
    @Nullable ObjectNode open(@Nullable String text) {
        // Only our own header reaches the parser.
        if (text == null || !text.startsWith(HEADER.toBase64URL() + "..")) {
            return null;
        }
        try {
            var sealed = JWEObject.parse(text);
            sealed.decrypt(new DirectDecrypter(key));
            var state = Json.parseObject(sealed.getPayload().toBytes());
            return state.path(EXPIRY).asLong() > clock.instant().getEpochSecond() ? state : null;
        } catch (ParseException | JOSEException e) {
            return null;
        }
    }
}
