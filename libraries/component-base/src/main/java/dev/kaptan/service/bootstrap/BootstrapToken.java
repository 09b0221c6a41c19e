package dev.kaptan.service.bootstrap;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Pattern;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A <a href="https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/">bootstrap
 * token</a>, written {@code id.secret}.
 *
 * @param id the public part, six letters and digits
 * @param secret sixteen letters and digits known only to the cluster and joining nodes
 */
public record BootstrapToken(String id, String secret) {

    /** The type of the Secrets that hold tokens. */
    public static final String SECRET_TYPE = "bootstrap.kubernetes.io/token";

    /** The group of every user that authenticates with a bootstrap token. */
    public static final String GROUP = "system:bootstrappers";

    /** The name prefix of token Secrets, followed by the token ID. */
    public static final String SECRET_PREFIX = "bootstrap-token-";

    /** The prefix of the data keys that hold signatures in the {@code cluster-info} ConfigMap. */
    public static final String SIGNATURE_PREFIX = "jws-kubeconfig-";

    private static final Pattern ID = Pattern.compile("[a-z0-9]{6}");
    private static final Pattern TOKEN_PATTERN = Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})");
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final String ALGORITHM = "HmacSHA256";

    public BootstrapToken {
        if (!ID.matcher(id).matches()) {
            throw new UserException(
                    "a bootstrap token ID must be six characters of a-z and 0-9, but was '"
                            + id
                            + "'");
        }
        if (secret.isEmpty()) {
            throw new UserException("the secret of bootstrap token " + id + " is empty");
        }
    }

    /** Parses a token; returns null if the text is malformed. */
    public static @Nullable BootstrapToken parse(String text) {
        var matcher = TOKEN_PATTERN.matcher(text);
        return matcher.matches() ? new BootstrapToken(matcher.group(1), matcher.group(2)) : null;
    }

    /** Returns the token in the form {@code id.secret}. */
    public String text() {
        return id + "." + secret;
    }

    /** Returns whether the given secret equals this token's, comparing in constant time. */
    public boolean matches(String otherSecret) {
        return MessageDigest.isEqual(
                secret.getBytes(StandardCharsets.UTF_8),
                otherSecret.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Signs the content, so that a holder of the token can verify that it comes from the cluster.
     *
     * @return an HS256 JWS with detached content (RFC 7515, appendix F)
     */
    public String sign(String content) {
        var header = encode("{\"alg\":\"HS256\",\"kid\":\"" + id + "\"}");
        var signed = header + "." + encode(content);
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            var signature = mac.doFinal(signed.getBytes(StandardCharsets.US_ASCII));
            return header + ".." + BASE64.encodeToString(signature);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not support " + ALGORITHM, e);
        }
    }

    private static String encode(String text) {
        return BASE64.encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the secret to keep it out of logs. */
    @Override
    public String toString() {
        return "BootstrapToken[" + id + "]";
    }
}
