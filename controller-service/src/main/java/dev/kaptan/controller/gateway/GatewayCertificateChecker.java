package dev.kaptan.controller.gateway;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.gateway.GatewayProblem;

import io.fabric8.kubernetes.api.model.Secret;

import org.bouncycastle.openssl.PEMParser;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Validates the TLS Secrets that Gateways reference. The Secret informer starts on first use. */
final class GatewayCertificateChecker {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayCertificateChecker.class);

    private static final WatchedResource<Secret> SECRETS =
            WatchedResource.of(Secret.class, "type=kubernetes.io/tls");

    private final SharedInformers informers;
    private final Runnable changed;
    private @Nullable Informer<Secret> secrets;

    /** Creates a checker that calls {@code changed} whenever a Secret changes. */
    GatewayCertificateChecker(SharedInformers informers, Runnable changed) {
        this.informers = informers;
        this.changed = changed;
    }

    /** Starts the Secret informer on the first call. */
    private Informer<Secret> ensureInformer() {
        var followed = secrets;
        if (followed == null) {
            followed =
                    informers
                            .of(SECRETS)
                            .handle(InformerEventHandler.onAny(secret -> changed.run()));
            secrets = followed;
        }
        return followed;
    }

    /**
     * Returns the problem with a Secret; null if it is valid or the informer has not synced yet.
     */
    @Nullable GatewayProblem problem(ObjectKey key) {
        var followed = ensureInformer();
        if (!followed.synced()) {
            return null;
        }
        var secret = followed.store().get(key);
        var message =
                secret == null
                        ? "there is no Secret %s of type kubernetes.io/tls".formatted(key)
                        : hasPem(secret, "tls.crt") && hasPem(secret, "tls.key")
                                ? null
                                : "Secret %s has no certificate or no key in PEM form"
                                        .formatted(key);
        return message == null ? null : new GatewayProblem("InvalidCertificateRef", message);
    }

    /** Returns whether the Secret informer has synced. */
    boolean isSynced() {
        return ensureInformer().synced();
    }

    private static boolean hasPem(Secret secret, String name) {
        var text = secret.getData() == null ? null : secret.getData().get(name);
        if (text == null) {
            return false;
        }
        try (var parser =
                new PEMParser(
                        new StringReader(
                                new String(
                                        Base64.getDecoder().decode(text),
                                        StandardCharsets.US_ASCII)))) {
            return parser.readObject() != null;
        } catch (IOException | RuntimeException e) {
            LOG.debug("a Secret has malformed PEM data", e);
            return false;
        }
    }
}
