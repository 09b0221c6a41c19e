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

/** The token of one account, renewed in the last fifth of its life, as upstream does. */
final class ServiceAccountToken {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceAccountToken.class);
    private static final Duration LIFE = Duration.ofHours(1);
    private static final Duration NEXT_ATTEMPT = Duration.ofSeconds(10);

    private final KubernetesClient component;
    private final String namespace;
    private final String account;
    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable IssuedToken issued;

    ServiceAccountToken(
            KubernetesClient component, String namespace, String account, InstantSource clock) {
        this.component = component;
        this.namespace = namespace;
        this.account = account;
        this.clock = clock;
    }

    private record IssuedToken(String token, Instant renewal, Instant end) {}

    String current() {
        var known = issued;
        return known != null && clock.instant().isBefore(known.renewal)
                ? known.token
                : locked(this::renewed);
    }

    /** Many requests may be refused at a time; the first one brings the new token for all. */
    String after(String refused) {
        return locked(() -> {
            var known = issued;
            return known != null && !known.token.equals(refused) ? known.token : replaced();
        });
    }

    private interface TokenOperation {
        String take();
    }

    private String locked(TokenOperation step) {
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("interrupted", stopping);
        }
        try {
            return step.take();
        } finally {
            lock.unlock();
        }
    }

    private String renewed() {
        var now = clock.instant();
        var known = issued;
        if (known == null || !now.isBefore(known.end)) {
            return replaced();
        }
        if (now.isBefore(known.renewal)) {
            return known.token; // another thread was faster
        }
        try {
            return replaced();
        } catch (KubernetesClientException refused) {
            LOG.warn("the token of {} cannot be renewed yet: {}", account, refused.getMessage());
            issued = new IssuedToken(known.token, now.plus(NEXT_ATTEMPT), known.end);
            return known.token;
        }
    }

    private String replaced() {
        var now = clock.instant();
        var answer = request();
        // The server may grant less time than was asked for. Its clock may be another.
        var granted = answer.getSpec().getExpirationSeconds();
        var life = granted == null ? LIFE : Duration.ofSeconds(granted);
        var token = answer.getStatus().getToken();
        issued = new IssuedToken(token, now.plus(life.multipliedBy(4).dividedBy(5)), now.plus(life));
        return token;
    }

    private TokenRequest request() {
        try {
            return requestOfExisting();
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw refused;
            }
        }
        create();
        return requestOfExisting();
    }

    private TokenRequest requestOfExisting() {
        var request =
                new TokenRequestBuilder()
                        .withNewSpec()
                        .withExpirationSeconds(LIFE.toSeconds())
                        .endSpec()
                        .build();
        return component
                .serviceAccounts()
                .inNamespace(namespace)
                .withName(account)
                .tokenRequest(request);
    }

    private void create() {
        var wanted =
                new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(account)
                        .endMetadata()
                        .build();
        try {
            var made = component.resource(wanted).create();
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw refused;
            }
        }
    }
}
