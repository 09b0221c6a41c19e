package dev.kaptan.api.engine.authentication.token;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authentication.token.TokenClaims.BoundObjectRef;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.service.Sha256;
import com.nimbusds.jwt.SignedJWT;


import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Signs tokens and verifies them, with everything that they are bound to. */
public final class ServiceAccountTokens implements TokenAuthenticator {

    /** How long a token outlives the end of its Pod's grace period, as upstream allows. */
    private static final Duration LEEWAY = Duration.ofSeconds(60);

    private static final int REMEMBERED = 1_000;

    private static final String EXTRA = "authentication.kubernetes.io/";

    private final ServedResources resources;
    private final TokenKeys keys;
    private final String issuer;
    private final Clock clock;

    /** By the token's hash: verifying a signature costs more than many a request. */
    private final Map<String, TokenClaims> verified = new ConcurrentHashMap<>();

    public ServiceAccountTokens(ServedResources resources, TokenKeys keys, String issuer, Clock clock) {
        this.resources = resources;
        this.keys = keys;
        this.issuer = issuer;
        this.clock = clock;
    }

    /** The {@code iss} claim, and the audience where none is asked for. */
    public String issuer() {
        return issuer;
    }

    public String sign(TokenClaims claims) {
        return keys.sign(claims.toJwt());
    }

    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        TokenClaims claims = claims(token);
        if (claims == null) {
            return null;
        }
        requireInTime(claims);
        List<String> meant = meant(claims, audiences.isEmpty() ? List.of(issuer) : audiences);
        requireLiving(claims);
        return new Identity(user(claims), meant);
    }

    private @Nullable TokenClaims claims(String token) {
        String hash = Sha256.hex(token);
        TokenClaims known = verified.get(hash);
        if (known != null) {
            return known;
        }
        TokenClaims claims = verified(token);
        if (claims != null) {
            if (verified.size() >= REMEMBERED) {
                verified.clear();
            }
            verified.put(hash, claims);
        }
        return claims;
    }

    private @Nullable TokenClaims verified(String token) {
        SignedJWT jwt = TokenKeys.parse(token);
        try {
            if (jwt == null || !issuer.equals(jwt.getJWTClaimsSet().getIssuer())) {
                return null;
            }
            if (!keys.signed(jwt)) {
                throw new InvalidTokenException("invalid signature");
            }
            return TokenClaims.of(jwt.getJWTClaimsSet());
        } catch (ParseException e) {
            return null;
        }
    }

    private void requireInTime(TokenClaims claims) {
        Instant now = clock.instant();
        if (!claims.expiresAt().isAfter(now)) {
            throw new InvalidTokenException("service account token has expired");
        }
        if (claims.issuedAt().isAfter(now.plus(LEEWAY))) {
            throw new InvalidTokenException("service account token is not valid yet");
        }
    }

    private static List<String> meant(TokenClaims claims, List<String> wanted) {
        List<String> meant = wanted.stream().filter(claims.audiences()::contains).toList();
        if (meant.isEmpty()) {
            throw new InvalidTokenException(
                    "token audiences %s is invalid for the target audiences %s"
                            .formatted(claims.audiences(), wanted));
        }
        return meant;
    }

    private void requireLiving(TokenClaims claims) {
        String namespace = claims.namespace();
        require("serviceaccounts", namespace, claims.serviceAccount());
        if (claims.secret() != null) {
            require("secrets", namespace, claims.secret());
        }
        if (claims.pod() != null) {
            require("pods", namespace, claims.pod());
        } else if (claims.node() != null) {
            require("nodes", "", claims.node());
        }
    }

    private void require(String plural, String namespace, BoundObjectRef reference) {
        ServedResource resource = resources.require("", "v1", plural);
        Predicate<ObjectNode> meant = object -> MetadataFields.uid(object).equals(reference.uid());
        StoredObject stored = resource.accepted(resource.key(namespace, reference.name()), meant);
        if (stored == null || !meant.test(stored.object())) {
            throw new InvalidTokenException(
                    "%s \"%s\" that the token is bound to is gone"
                            .formatted(plural, reference.name()));
        }
        Instant deletion = MetadataFields.time(stored.object(), "deletionTimestamp");
        if (deletion != null && clock.instant().isAfter(deletion.plus(LEEWAY))) {
            throw new InvalidTokenException(
                    "%s \"%s\" that the token is bound to has been deleted"
                            .formatted(plural, reference.name()));
        }
    }

    private static User user(TokenClaims claims) {
        var extra = new LinkedHashMap<String, List<String>>();
        extra.put(EXTRA + "credential-id", List.of("JTI=" + claims.id()));
        putIfKnown(extra, "node", claims.node());
        putIfKnown(extra, "pod", claims.pod());
        return new User(
                claims.subject(),
                claims.serviceAccount().uid(),
                List.of(
                        "system:serviceaccounts",
                        "system:serviceaccounts:" + claims.namespace(),
                        User.AUTHENTICATED_GROUP),
                extra);
    }

    private static void putIfKnown(
            Map<String, List<String>> extra, String kind, @Nullable BoundObjectRef reference) {
        if (reference != null) {
            extra.put(EXTRA + kind + "-name", List.of(reference.name()));
            extra.put(EXTRA + kind + "-uid", List.of(reference.uid()));
        }
    }
}
