package dev.kaptan.network.ingress;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.http.TlsCertificate;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.ingress.IngressHostOwnership.CertificateCandidate;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The TLS certificates that Ingresses reference. Secrets are watched only while an Ingress
 * references one.
 */
final class IngressCertificates {

    private final @Nullable TlsSecretCache secrets;
    private final Runnable changed;
    private volatile Map<String, TlsCertificate> identities = Map.of();

    /**
     * Creates an empty set of certificates.
     *
     * @param secrets the TLS Secrets, or null if this host may not read them
     * @param changed called when a Secret changes, so that the caller runs {@link #update}
     */
    IngressCertificates(@Nullable TlsSecretCache secrets, Runnable changed) {
        this.secrets = secrets;
        this.changed = changed;
    }

    /** Returns the certificates, keyed by the names from {@link IngressRouter#hosts}. */
    Map<String, TlsCertificate> identities() {
        return identities;
    }

    /**
     * Reloads the certificates of all Ingresses.
     *
     * @param problems called for each unusable certificate
     */
    void update(IngressHostOwnership owners, BiConsumer<Ingress, String> problems) {
        var named =
                owners.ingresses().stream()
                        .filter(each -> !each.getSpec().getTls().isEmpty())
                        .toList();
        if (secrets == null) {
            named.forEach(each -> problems.accept(each, "this cluster does not serve HTTPS"));
            return;
        }
        if (named.isEmpty()) {
            secrets.unsubscribe(changed);
        } else {
            secrets.subscribe(changed);
        }
        var found = new ArrayList<CertificateCandidate<TlsCertificate>>();
        for (var ingress : named) {
            for (var tls : ingress.getSpec().getTls()) {
                add(ingress, tls, secrets, problems, found);
            }
        }
        identities = owners.certificates(found);
    }

    /** Returns whether the Secret informer has synced or is not needed. */
    boolean synced() {
        return secrets == null || secrets.synced();
    }

    private static void add(
            Ingress ingress,
            IngressTLS tls,
            TlsSecretCache secrets,
            BiConsumer<Ingress, String> problems,
            List<CertificateCandidate<TlsCertificate>> found) {
        var name = String.valueOf(tls.getSecretName());
        var namespace = ingress.getMetadata().getNamespace();
        try {
            var tlsCertificate = secrets.find(new ObjectKey(namespace, name));
            if (tlsCertificate != null) {
                var hosts = tls.getHosts().isEmpty() ? List.of(IngressRouter.ANY) : tls.getHosts();
                hosts.forEach(host ->
                        found.add(
                                new CertificateCandidate<>(
                                        namespace,
                                        IngressHostOwnership.normalized(host),
                                        tlsCertificate)));
            }
        } catch (IllegalArgumentException e) {
            problems.accept(ingress, String.valueOf(e.getMessage()));
        }
    }
}
