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
     * @param audience null for the API server's audience
     */
    ServiceAccountToken request(Pod pod, @Nullable String audience, long seconds);
}
