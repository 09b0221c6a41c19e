package dev.kaptan.client.serviceaccount;

import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;

/** The token of one ServiceAccount. Like upstream, renews it after 80% of its lifetime. */
final class RenewingServiceAccountToken {
    private static final Logger LOG = LoggerFactory.getLogger(RenewingServiceAccountToken.class);
    private static final Duration TOKEN_LIFETIME = Duration.ofHours(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final KubernetesClient component;
    private final String namespace;
    private final String account;
    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable IssuedToken issued;

    RenewingServiceAccountToken(
            KubernetesClient component, String namespace, String account, InstantSource clock) {
        this.component = component;
        this.namespace = namespace;
        this.account = account;
        this.clock = clock;
    }

    private record IssuedToken(String token, Instant renewAt, Instant expiresAt) {}

    String current() {
        var known = issued;
        return known != null && clock.instant().isBefore(known.renewAt)
                ? known.token
                : withLock(this::renewIfDue);
    }

    /**
     * Replaces a rejected token. If many requests are rejected concurrently, only the first fetches
     * a new token.
     */
    String replaceRejected(String rejected) {
        return withLock(() -> {
            var known = issued;
            return known != null && !known.token.equals(rejected) ? known.token : issueNew();
        });
    }

    private interface TokenOperation {
        String run();
    }

    private String withLock(TokenOperation operation) {
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("interrupted", stopping);
        }
        try {
            return operation.run();
        } finally {
            lock.unlock();
        }
    }

    private String renewIfDue() {
        var now = clock.instant();
        var known = issued;
        if (known == null || !now.isBefore(known.expiresAt)) {
            return issueNew();
        }
        if (now.isBefore(known.renewAt)) {
            return known.token; // another thread has already renewed it
        }
        try {
            return issueNew();
        } catch (KubernetesClientException rejected) {
            LOG.warn(
                    "Failed to renew the token of {}, will retry: {}",
                    account,
                    rejected.getMessage());
            issued = new IssuedToken(known.token, now.plus(RETRY_DELAY), known.expiresAt);
            return known.token;
        }
    }

    private String issueNew() {
        var now = clock.instant();
        var response = request();
        // Use the granted lifetime, which may be shorter than requested. The expiry timestamp is
        // unreliable because the server's clock may differ.
        var granted = response.getSpec().getExpirationSeconds();
        var lifetime = granted == null ? TOKEN_LIFETIME : Duration.ofSeconds(granted);
        var token = response.getStatus().getToken();
        issued =
                new IssuedToken(
                        token, now.plus(lifetime.multipliedBy(4).dividedBy(5)), now.plus(lifetime));
        return token;
    }

    private TokenRequest request() {
        try {
            return requestForExistingAccount();
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw rejected;
            }
        }
        create();
        return requestForExistingAccount();
    }

    private TokenRequest requestForExistingAccount() {
        var request =
                new TokenRequestBuilder()
                        .withNewSpec()
                        .withExpirationSeconds(TOKEN_LIFETIME.toSeconds())
                        .endSpec()
                        .build();
        return component
                .serviceAccounts()
                .inNamespace(namespace)
                .withName(account)
                .tokenRequest(request);
    }

    private void create() {
        var desired =
                new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(account)
                        .endMetadata()
                        .build();
        try {
            var created = component.resource(desired).create();
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw rejected;
            }
        }
    }
}
