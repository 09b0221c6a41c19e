package dev.kaptan.service.bootstrap;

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
 * @param id six letters and digits; no secret
 * @param secret sixteen letters and digits that only the cluster and its new machines know
 */
public record BootstrapToken(String id, String secret) {

    /** The type of the Secrets that hold tokens. */
    public static final String SECRET_TYPE = "bootstrap.kubernetes.io/token";

    /** The group that every user of a token is in. */
    public static final String GROUP = "system:bootstrappers";

    /** What the names of the Secrets begin with; the id follows. */
    public static final String SECRET_PREFIX = "bootstrap-token-";

    /** What the keys of signatures in the ConfigMap {@code cluster-info} begin with. */
    public static final String SIGNATURE_PREFIX = "jws-kubeconfig-";

    private static final Pattern ID = Pattern.compile("[a-z0-9]{6}");
    private static final Pattern FORM = Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})");
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final String ALGORITHM = "HmacSHA256";

    public BootstrapToken {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "the id of a bootstrap token has six letters a-z and digits, unlike '"
                            + id
                            + "'");
        }
        if (secret.isEmpty()) {
            throw new IllegalArgumentException("the secret of bootstrap token " + id + " is empty");
        }
    }

    /** The token of a text; null where the text has another form. */
    public static @Nullable BootstrapToken parse(String text) {
        var matcher = FORM.matcher(text);
        return matcher.matches() ? new BootstrapToken(matcher.group(1), matcher.group(2)) : null;
    }

    /** {@code id.secret}, as users pass it on. */
    public String text() {
        return id + "." + secret;
    }

    /** Whether both have the same secret; takes the same time wherever they differ. */
    public boolean matches(String otherSecret) {
        return MessageDigest.isEqual(
                secret.getBytes(StandardCharsets.UTF_8),
                otherSecret.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Signs a text, so that whoever knows the token can tell that the cluster wrote it.
     *
     * @return a JWS with detached content (RFC 7515, appendix F) by HS256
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
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    private static String encode(String text) {
        return BASE64.encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Without the secret, since records end up in logs. */
    @Override
    public String toString() {
        return "BootstrapToken[" + id + "]";
    }
}
