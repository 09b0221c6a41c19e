package dev.kaptan.controller.bootstrap;

import dev.kaptan.service.bootstrap.BootstrapToken;

import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Base64;

/** A Secret that contains a bootstrap token. */
record BootstrapTokenSecret(Secret secret) {

    /** Returns the token if it may sign {@code cluster-info}; otherwise null. */
    @Nullable BootstrapToken signingToken(Instant now) {
        var token = BootstrapToken.parse(data("token-id") + "." + data("token-secret"));
        var end = expiry();
        boolean usable =
                token != null
                        && secret.getMetadata()
                                .getName()
                                .equals(BootstrapToken.SECRET_PREFIX + token.id())
                        && data("usage-bootstrap-signing").equals("true")
                        && (end == null || end.isAfter(now));
        return usable ? token : null;
    }

    /**
     * Returns the expiry time, or null if there is none. As upstream, a malformed time counts as
     * expired.
     */
    @Nullable Instant expiry() {
        var expiration = data("expiration");
        if (expiration.isEmpty()) {
            return null;
        }
        try {
            return OffsetDateTime.parse(expiration).toInstant();
        } catch (DateTimeParseException malformed) {
            return Instant.EPOCH;
        }
    }

    private String data(String key) {
        var all = secret.getData();
        var value = all == null ? null : all.get(key);
        return value == null
                ? ""
                : new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
    }
}
