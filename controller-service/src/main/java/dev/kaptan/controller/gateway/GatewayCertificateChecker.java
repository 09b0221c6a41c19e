package dev.kaptan.controller.gateway;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.gateway.GatewayProblem;

import io.fabric8.kubernetes.api.model.Secret;

import org.bouncycastle.openssl.PEMParser;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Looks at the certificates that Gateways name. Secrets are watched from the first one on. */
final class GatewayCertificateChecker {

    private static final WatchedResource<Secret> SECRETS =
            WatchedResource.of(Secret.class, "type=kubernetes.io/tls");

    private final SharedInformers informers;
    private final Runnable changed;
    private @Nullable Informer<Secret> secrets;

    /**
     * @param changed told of every change
     */
    GatewayCertificateChecker(SharedInformers informers, Runnable changed) {
        this.informers = informers;
        this.changed = changed;
    }

    /** Follows Secrets from the first call on. */
    private Informer<Secret> follow() {
        var followed = secrets;
        if (followed == null) {
            followed = informers.of(SECRETS).handle(InformerEventHandler.onAny(secret -> changed.run()));
            secrets = followed;
        }
        return followed;
    }

    /** What is wrong with a Secret; null for nothing, and while Secrets are not known yet. */
    @Nullable GatewayProblem problem(ObjectKey key) {
        var followed = follow();
        if (!followed.synced()) {
            return null;
        }
        var secret = followed.store().get(key);
        var message =
                secret == null
                        ? "there is no Secret %s of type kubernetes.io/tls".formatted(key)
                        : holds(secret, "tls.crt") && holds(secret, "tls.key")
                                ? null
                                : "Secret %s has no certificate or no key in PEM form"
                                        .formatted(key);
        return message == null ? null : new GatewayProblem("InvalidCertificateRef", message);
    }

    /** Whether Secrets are known. */
    boolean known() {
        return follow().synced();
    }

    private static boolean holds(Secret secret, String name) {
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
            return false;
        }
    }
}
