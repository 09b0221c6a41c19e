package dev.kaptan.network.ingress;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.network.http.CertificateSecrets;
import dev.kaptan.network.http.Identity;
import dev.kaptan.network.ingress.HostOwners.Offer;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressTLS;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The certificates that Ingresses name. Secrets are watched while an Ingress names one. */
final class Certificates {

    private final @Nullable CertificateSecrets secrets;
    private final Runnable changed;
    private volatile Map<String, Identity> identities = Map.of();

    /**
     * @param secrets null if they may not be read
     * @param changed told when certificates have to be followed again
     */
    Certificates(@Nullable CertificateSecrets secrets, Runnable changed) {
        this.secrets = secrets;
        this.changed = changed;
    }

    /** By host, as {@link Routes#hosts} names it. */
    Map<String, Identity> identities() {
        return identities;
    }

    /**
     * @param problems told of every certificate that cannot be used
     */
    void follow(HostOwners owners, BiConsumer<Ingress, String> problems) {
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
        var found = new ArrayList<Offer<Identity>>();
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
            CertificateSecrets secrets,
            BiConsumer<Ingress, String> problems,
            List<Offer<Identity>> found) {
        var name = String.valueOf(tls.getSecretName());
        var namespace = ingress.getMetadata().getNamespace();
        try {
            var identity = secrets.find(new ObjectKey(namespace, name));
            if (identity != null) {
                var hosts = tls.getHosts().isEmpty() ? List.of(Routes.ANY) : tls.getHosts();
                hosts.forEach(host ->
                        found.add(new Offer<>(namespace, HostOwners.normalized(host), identity)));
            }
        } catch (IllegalArgumentException e) {
            problems.accept(ingress, String.valueOf(e.getMessage()));
        }
    }
}
