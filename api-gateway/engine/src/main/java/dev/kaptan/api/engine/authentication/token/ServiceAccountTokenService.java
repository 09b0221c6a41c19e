package dev.kaptan.api.engine.authentication.token;

import com.nimbusds.jwt.SignedJWT;

import dev.kaptan.api.engine.authentication.token.TokenClaims.BoundObjectRef;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.TokenAuthenticator.Identity;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Signs ServiceAccount tokens and verifies them, including the objects that they are bound to. */
public final class ServiceAccountTokenService implements TokenAuthenticator {

    /** The longest lifetime of a token, which is that of the tokens in Secrets. */
    public static final long MAX_LIFETIME_SECONDS = 1L << 32;

    /** How long a token stays valid after its Pod's grace period ends, as in upstream. */
    private static final Duration LEEWAY = Duration.ofSeconds(60);

    private static final int CACHE_SIZE = 4096;

    private static final String EXTRA = "authentication.kubernetes.io/";

    private final ServedResources resources;
    private final TokenKeys keys;
    private final String issuer;
    private final Clock clock;
    private final LegacyTokenTracker tracker;

    /** Verified tokens by hash, because checking signatures and parsing objects is expensive. */
    private final Map<String, VerifiedToken> verified = new ConcurrentHashMap<>();

    /**
     * A token with a valid signature.
     *
     * @param bound the versions of the bound objects that passed the last check; empty if none did
     */
    private record VerifiedToken(TokenClaims claims, User user, List<BoundVersion> bound) {
        boolean isStillBound() {
            return !bound.isEmpty() && bound.stream().allMatch(BoundVersion::isStillValid);
        }
    }

    /** One version of a bound object. A terminating one becomes invalid without changing. */
    private record BoundVersion(
            ServedResource resource, String key, long revision, boolean terminating) {
        boolean isStillValid() {
            return !terminating && resource.cachedRevision(key) == revision;
        }
    }

    public ServiceAccountTokenService(
            ServedResources resources, TokenKeys keys, String issuer, Clock clock) {
        this.resources = resources;
        this.keys = keys;
        this.issuer = issuer;
        this.clock = clock;
        this.tracker = new LegacyTokenTracker(resources.require("", "v1", "secrets"), clock);
    }

    /** Returns the {@code iss} claim, which is also the default audience. */
    public String issuer() {
        return issuer;
    }

    public String sign(TokenClaims claims) {
        return keys.sign(claims.toJwt());
    }

    @Override
    public @Nullable Identity authenticate(String token, List<String> audiences) {
        String hash = Sha256.hex(token);
        VerifiedToken known = verifiedToken(hash, token);
        if (known == null) {
            return null;
        }
        TokenClaims claims = known.claims();
        requireValidPeriod(claims);
        List<String> meant =
                matchingAudiences(claims, audiences.isEmpty() ? List.of(issuer) : audiences);
        if (!known.isStillBound()) {
            List<BoundVersion> bound = requireBoundObjectsExist(claims);
            requireStoredCopy(claims, token);
            verified.replace(hash, new VerifiedToken(claims, known.user(), bound));
        }
        BoundObjectRef secret = tokenSecret(claims);
        if (secret != null) {
            tracker.onUse(claims.namespace(), secret.name());
        }
        return new Identity(known.user(), meant);
    }

    private @Nullable VerifiedToken verifiedToken(String hash, String token) {
        VerifiedToken known = verified.get(hash);
        if (known != null) {
            return known;
        }
        TokenClaims claims = signedClaims(token);
        if (claims == null) {
            return null;
        }
        if (verified.size() >= CACHE_SIZE) {
            verified.clear();
        }
        var fresh = new VerifiedToken(claims, user(claims), List.of());
        verified.put(hash, fresh);
        return fresh;
    }

    private @Nullable TokenClaims signedClaims(String token) {
        SignedJWT jwt = TokenKeys.parse(token);
        try {
            if (jwt == null || !issuer.equals(jwt.getJWTClaimsSet().getIssuer())) {
                return null;
            }
            if (!keys.hasValidSignature(jwt)) {
                throw new InvalidTokenException("invalid signature");
            }
            return TokenClaims.of(jwt.getJWTClaimsSet());
        } catch (ParseException e) {
            return null;
        }
    }

    private void requireValidPeriod(TokenClaims claims) {
        Instant now = clock.instant();
        if (!claims.expiresAt().isAfter(now)) {
            throw new InvalidTokenException("service account token has expired");
        }
        if (claims.issuedAt().isAfter(now.plus(LEEWAY))) {
            throw new InvalidTokenException("service account token is not valid yet");
        }
    }

    private static List<String> matchingAudiences(TokenClaims claims, List<String> desired) {
        List<String> meant = desired.stream().filter(claims.audiences()::contains).toList();
        if (meant.isEmpty()) {
            throw new InvalidTokenException(
                    "token audiences %s is invalid for the target audiences %s"
                            .formatted(claims.audiences(), desired));
        }
        return meant;
    }

    private List<BoundVersion> requireBoundObjectsExist(TokenClaims claims) {
        String namespace = claims.namespace();
        var bound = new ArrayList<BoundVersion>();
        bound.add(require("serviceaccounts", namespace, claims.serviceAccount()));
        if (claims.secret() != null) {
            bound.add(require("secrets", namespace, claims.secret()));
        }
        if (claims.pod() != null) {
            bound.add(require("pods", namespace, claims.pod()));
        } else if (claims.node() != null) {
            bound.add(require("nodes", "", claims.node()));
        }
        return List.copyOf(bound);
    }

    /** Returns the Secret that holds the token, or null if it is an ordinary bound token. */
    private static @Nullable BoundObjectRef tokenSecret(TokenClaims claims) {
        return claims.secret() != null
                        && Duration.between(claims.issuedAt(), claims.expiresAt()).toSeconds()
                                >= MAX_LIFETIME_SECONDS
                ? claims.secret()
                : null;
    }

    /** Revokes the token of a token Secret once the Secret holds another one (ADR 66). */
    private void requireStoredCopy(TokenClaims claims, String token) {
        BoundObjectRef secret = tokenSecret(claims);
        if (secret == null) {
            return;
        }
        String encoded = Base64.getEncoder().encodeToString(token.getBytes(StandardCharsets.UTF_8));
        Predicate<ObjectNode> valid =
                object ->
                        !Json.text(object, "type").equals("kubernetes.io/service-account-token")
                                || Json.text(object, "data", "token").equals(encoded);
        ServedResource secrets = resources.require("", "v1", "secrets");
        StoredObject stored =
                secrets.readCachedIf(secrets.key(claims.namespace(), secret.name()), valid);
        if (stored == null || !valid.test(stored.object())) {
            throw new InvalidTokenException("Token does not match server's copy");
        }
    }

    private BoundVersion require(String plural, String namespace, BoundObjectRef objectRef) {
        ServedResource resource = resources.require("", "v1", plural);
        Predicate<ObjectNode> meant = object -> MetadataFields.uid(object).equals(objectRef.uid());
        String key = resource.key(namespace, objectRef.name());
        StoredObject stored = resource.readCachedIf(key, meant);
        if (stored == null || !meant.test(stored.object())) {
            throw new InvalidTokenException(
                    "%s \"%s\" that the token is bound to is gone"
                            .formatted(plural, objectRef.name()));
        }
        Instant deletion = MetadataFields.time(stored.object(), "deletionTimestamp");
        if (deletion != null && clock.instant().isAfter(deletion.plus(LEEWAY))) {
            throw new InvalidTokenException(
                    "%s \"%s\" that the token is bound to has been deleted"
                            .formatted(plural, objectRef.name()));
        }
        return new BoundVersion(resource, key, stored.revision(), deletion != null);
    }

    private static User user(TokenClaims claims) {
        var extra = new LinkedHashMap<String, List<String>>();
        extra.put(EXTRA + "credential-id", List.of("JTI=" + claims.id()));
        putIfKnown(extra, "node", claims.node());
        putIfKnown(extra, "pod", claims.pod());
        var account = User.serviceAccount(claims.namespace(), claims.serviceAccount().name());
        return new User(account.name(), claims.serviceAccount().uid(), account.groups(), extra);
    }

    private static void putIfKnown(
            Map<String, List<String>> extra, String kind, @Nullable BoundObjectRef objectRef) {
        if (objectRef != null) {
            extra.put(EXTRA + kind + "-name", List.of(objectRef.name()));
            extra.put(EXTRA + kind + "-uid", List.of(objectRef.uid()));
        }
    }
}
