package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** Issues tokens for a Pod's service account. Calls block on the API server. */
@FunctionalInterface
public interface TokenSource {

    /** A token with its issue and expiry times. */
    record ServiceAccountToken(String value, Instant issuedAt, Instant expiresAt) {}

    /**
     * Requests a token that is bound to the Pod.
     *
     * @param audience the token's audience, or null for the API server
     */
    ServiceAccountToken request(Pod pod, @Nullable String audience, long seconds);
}
