package dev.kaptan.controller.bootstrap;

import dev.kaptan.service.bootstrap.BootstrapToken;

import io.fabric8.kubernetes.api.model.Secret;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Base64;

/** A Secret that holds a bootstrap token. */
record BootstrapTokenSecret(Secret secret) {

    /** The token, where it may sign {@code cluster-info}; else null. */
    @Nullable BootstrapToken signing(Instant now) {
        var token = BootstrapToken.parse(data("token-id") + "." + data("token-secret"));
        var end = end();
        boolean usable =
                token != null
                        && secret.getMetadata()
                                .getName()
                                .equals(BootstrapToken.SECRET_PREFIX + token.id())
                        && data("usage-bootstrap-signing").equals("true")
                        && (end == null || end.isAfter(now));
        return usable ? token : null;
    }

    /** When it expires; null for never. A time that cannot be read has passed, as upstream's. */
    @Nullable Instant end() {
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
