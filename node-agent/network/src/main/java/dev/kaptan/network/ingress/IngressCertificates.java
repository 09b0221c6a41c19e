package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.network.http.TlsCertificate;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.ingress.IngressHostOwnership.CertificateCandidate;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The TLS certificates that Ingresses reference. Secrets are watched only while an Ingress
 * references one. A listed host without a usable Secret gets a self-signed certificate, never one
 * of another namespace.
 */
final class IngressCertificates {

    private final @Nullable TlsSecretCache secrets;
    private final Runnable changed;
    private final ObjectIsolation<HasMetadata> isolation;
    private volatile Map<String, TlsCertificate> identities = Map.of();

    /** Whether a request host is listed under {@code spec.tls} by the namespace that owns it. */
    private volatile Predicate<String> covered = _ -> false;

    /**
     * Creates an empty set of certificates.
     *
     * @param secrets the TLS Secrets, or null if this host may not read them
     * @param changed called when a Secret changes, so that the caller runs {@link #update}
     */
    IngressCertificates(
            @Nullable TlsSecretCache secrets,
            Runnable changed,
            ObjectIsolation<HasMetadata> isolation) {
        this.isolation = isolation;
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
        var cache = secrets;
        var found = new ArrayList<CertificateCandidate<TlsCertificate>>();
        var listed = new ArrayList<CertificateCandidate<IngressTLS>>();
        for (var ingress : named) {
            for (var tls : ingress.getSpec().getTls()) {
                listed.addAll(candidates(ingress, tls, tls));
                var certificate =
                        isolation.call(ingress, () -> load(ingress, tls, cache, problems));
                if (certificate != null) {
                    found.addAll(candidates(ingress, tls, certificate));
                }
            }
        }
        var chosen = new HashMap<>(owners.certificates(found));
        if (secrets.synced()) {
            owners.certificates(listed)
                    .keySet()
                    .forEach(host ->
                            chosen.computeIfAbsent(host, _ -> SelfSignedCertificate.INSTANCE));
        }
        var secured = new HashSet<>(chosen.keySet());
        secured.remove(IngressRouter.ANY);
        // Any broader certificate for the remaining hosts belongs to another namespace.
        for (var host : owners.namespaces().keySet()) {
            if (IngressRouter.hosts(host).stream().anyMatch(chosen::containsKey)) {
                chosen.computeIfAbsent(host, _ -> SelfSignedCertificate.INSTANCE);
            }
        }
        identities = Map.copyOf(chosen);
        covered = host -> secured.contains(owners.ownedHostOf(host));
    }

    /** Returns whether a request host is listed under {@code spec.tls}. */
    boolean covers(String host) {
        return covered.test(host);
    }

    /** Returns whether the Secret informer has synced or is not needed. */
    boolean synced() {
        return secrets == null || secrets.synced();
    }

    private static @Nullable TlsCertificate load(
            Ingress ingress,
            IngressTLS tls,
            TlsSecretCache secrets,
            BiConsumer<Ingress, String> problems) {
        var name = requireNonNullElse(tls.getSecretName(), "");
        try {
            return name.isEmpty()
                    ? null
                    : secrets.find(new ObjectKey(ingress.getMetadata().getNamespace(), name));
        } catch (IllegalArgumentException e) {
            problems.accept(ingress, e.getMessage() + "; the default certificate is served");
            return null;
        }
    }

    private static <T> List<CertificateCandidate<T>> candidates(
            Ingress ingress, IngressTLS tls, T certificate) {
        var hosts = tls.getHosts().isEmpty() ? List.of(IngressRouter.ANY) : tls.getHosts();
        return hosts.stream()
                .map(host ->
                        new CertificateCandidate<>(
                                ingress.getMetadata().getNamespace(),
                                IngressHostOwnership.normalized(host),
                                certificate))
                .toList();
    }
}
