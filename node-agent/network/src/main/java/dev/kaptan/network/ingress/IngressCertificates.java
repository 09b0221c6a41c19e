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

/** The certificates that Ingresses name. Secrets are watched while an Ingress names one. */
final class IngressCertificates {

    private final @Nullable TlsSecretCache secrets;
    private final Runnable changed;
    private volatile Map<String, TlsCertificate> identities = Map.of();

    /**
     * @param secrets null if they may not be read
     * @param changed told when certificates have to be followed again
     */
    IngressCertificates(@Nullable TlsSecretCache secrets, Runnable changed) {
        this.secrets = secrets;
        this.changed = changed;
    }

    /**
     * By host, as {@link IngressRouter#hosts} names it.
     */
    Map<String, TlsCertificate> identities() {
        return identities;
    }

    /**
     * @param problems told of every certificate that cannot be used
     */
    void follow(IngressHostOwnership owners, BiConsumer<Ingress, String> problems) {
        var named =
                owners.ingresses().stream()
                        .filter(each -> !each.getSpec().getTls().isEmpty())
                        .toList();
        if (secrets == null) {
            named.forEach(each -> problems.accept(each, "this cluster serves no HTTPS"));
            return;
        }
        if (named.isEmpty()) {
            secrets.leave(changed);
        } else {
            secrets.follow(changed);
        }
        var found = new ArrayList<CertificateCandidate<TlsCertificate>>();
        for (var ingress : named) {
            for (var tls : ingress.getSpec().getTls()) {
                add(ingress, tls, secrets, problems, found);
            }
        }
        identities = owners.certificates(found);
    }

    /** Whether the Secrets that are followed are known. */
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
            var identity = secrets.find(new ObjectKey(namespace, name));
            if (identity != null) {
                var hosts = tls.getHosts().isEmpty() ? List.of(IngressRouter.ANY) : tls.getHosts();
                hosts.forEach(host ->
                        found.add(new CertificateCandidate<>(namespace, IngressHostOwnership.normalized(host), identity)));
            }
        } catch (IllegalArgumentException e) {
            problems.accept(ingress, String.valueOf(e.getMessage()));
        }
    }
}
