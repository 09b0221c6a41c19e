package dev.kaptan.api.engine.authentication.token;

import com.nimbusds.jwt.JWTClaimsSet;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The claims of a ServiceAccount token (KEP-1205, KEP-4193).
 *
 * @param warnAfter when a token with an extended lifetime should have been replaced, or null
 * @param pod the Pod that the token is bound to, or null
 * @param secret the Secret that the token is bound to, or null
 * @param node the Pod's node, or the Node that the token is bound to if there is no Pod
 */
public record TokenClaims(
        String id,
        String issuer,
        List<String> audiences,
        Instant issuedAt,
        Instant expiresAt,
        @Nullable Instant warnAfter,
        String namespace,
        BoundObjectRef serviceAccount,
        @Nullable BoundObjectRef pod,
        @Nullable BoundObjectRef secret,
        @Nullable BoundObjectRef node) {

    private static final String PRIVATE_CLAIM = "kubernetes.io";

    /** A reference to an object by name and UID. */
    public record BoundObjectRef(String name, String uid) {

        Map<String, Object> toMap() {
            return Map.of("name", name, "uid", uid);
        }

        static @Nullable BoundObjectRef of(@Nullable Object claim) {
            return claim instanceof Map<?, ?> map
                    ? new BoundObjectRef(
                            String.valueOf(map.get("name")), String.valueOf(map.get("uid")))
                    : null;
        }
    }

    /** Returns the expiry that the client is told, so that it replaces the token in time. */
    public Instant announcedExpiry() {
        return warnAfter == null ? expiresAt : warnAfter;
    }

    String subject() {
        return "system:serviceaccount:" + namespace + ":" + serviceAccount.name();
    }

    JWTClaimsSet toJwt() {
        var kubernetes = new LinkedHashMap<String, Object>();
        kubernetes.put("namespace", namespace);
        putIfKnown(kubernetes, "node", node);
        putIfKnown(kubernetes, "pod", pod);
        putIfKnown(kubernetes, "secret", secret);
        kubernetes.put("serviceaccount", serviceAccount.toMap());
        if (warnAfter != null) {
            kubernetes.put("warnafter", warnAfter.getEpochSecond());
        }
        return new JWTClaimsSet.Builder()
                .jwtID(id)
                .issuer(issuer)
                .audience(audiences)
                .issueTime(Date.from(issuedAt))
                .notBeforeTime(Date.from(issuedAt))
                .expirationTime(Date.from(expiresAt))
                .subject(subject())
                .claim(PRIVATE_CLAIM, kubernetes)
                .build();
    }

    private static void putIfKnown(
            Map<String, Object> claims, String name, @Nullable BoundObjectRef objectRef) {
        if (objectRef != null) {
            claims.put(name, objectRef.toMap());
        }
    }

    /** Parses a JWT's claims. Returns null if it is not a ServiceAccount token. */
    static @Nullable TokenClaims of(JWTClaimsSet jwt) {
        if (!(jwt.getClaim(PRIVATE_CLAIM) instanceof Map<?, ?> kubernetes)
                || !(kubernetes.get("namespace") instanceof String namespace)
                || jwt.getExpirationTime() == null) {
            return null;
        }
        BoundObjectRef account = BoundObjectRef.of(kubernetes.get("serviceaccount"));
        Date issued = jwt.getIssueTime() == null ? jwt.getExpirationTime() : jwt.getIssueTime();
        return account == null
                ? null
                : new TokenClaims(
                        String.valueOf(jwt.getJWTID()),
                        String.valueOf(jwt.getIssuer()),
                        jwt.getAudience(),
                        issued.toInstant(),
                        jwt.getExpirationTime().toInstant(),
                        kubernetes.get("warnafter") instanceof Number seconds
                                ? Instant.ofEpochSecond(seconds.longValue())
                                : null,
                        namespace,
                        account,
                        BoundObjectRef.of(kubernetes.get("pod")),
                        BoundObjectRef.of(kubernetes.get("secret")),
                        BoundObjectRef.of(kubernetes.get("node")));
    }
}
