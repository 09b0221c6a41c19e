package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.meta.ObjectClaims;
import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.routing.ingress.IngressClasses;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns each host to the namespace that first named it in a rule or a TLS entry of an Ingress.
 * Rules without a host belong to no namespace. If that namespace names the host only in the class
 * nginx, it shares the host with the Ingresses of that class in other namespaces, as ingress-nginx
 * merges them.
 *
 * @param ingresses the Ingresses, oldest first
 * @param namespaces the owning namespace by lowercase host
 * @param guests the other namespaces that share a host, oldest first
 */
record IngressHostOwnership(
        List<Ingress> ingresses, Map<String, String> namespaces, Map<String, Set<String>> guests) {

    private static final Comparator<Ingress> OLDEST_FIRST =
            Comparator.<Ingress, String>comparing(each ->
                            requireNonNullElse(each.getMetadata().getCreationTimestamp(), ""))
                    .thenComparing(each -> each.getMetadata().getNamespace())
                    .thenComparing(each -> each.getMetadata().getName());

    private record HostClaim(Ingress ingress, String host, String since) {}

    static IngressHostOwnership of(Collection<Ingress> ingresses) {
        var sorted = ingresses.stream().sorted(OLDEST_FIRST).toList();
        var namespaces = new HashMap<String, String>();
        var guests = new HashMap<String, Set<String>>();
        var exclusive = new HashSet<String>();
        for (var claim :
                sorted.stream()
                        .flatMap(IngressHostOwnership::claims)
                        .sorted(Comparator.comparing(HostClaim::since))
                        .toList()) {
            var host = claim.host();
            var namespace = claim.ingress().getMetadata().getNamespace();
            boolean owns = namespaces.computeIfAbsent(host, _ -> namespace).equals(namespace);
            if (owns && !IngressClasses.isNginx(claim.ingress())) {
                exclusive.add(host);
            } else if (!owns && IngressClasses.isNginx(claim.ingress())) {
                guests.computeIfAbsent(host, _ -> new LinkedHashSet<>()).add(namespace);
            }
        }
        guests.keySet().removeAll(exclusive);
        return new IngressHostOwnership(sorted, Map.copyOf(namespaces), Map.copyOf(guests));
    }

    private static Stream<HostClaim> claims(Ingress ingress) {
        var claims = ObjectClaims.of(ingress);
        return Stream.concat(ruleHosts(ingress), tlsHosts(ingress))
                .filter(host -> !host.equals(IngressRouter.ANY))
                .map(host -> new HostClaim(ingress, host, claims.since(AddressClaims.host(host))));
    }

    /** Returns the owner of a normalized host, and then its guests. */
    List<String> namespacesOf(String host) {
        return Stream.concat(
                        Stream.ofNullable(namespaces.get(host)),
                        guests.getOrDefault(host, Set.of()).stream())
                .toList();
    }

    /** Returns the host in lowercase, or {@link IngressRouter#ANY} for null. */
    static String normalized(@Nullable String host) {
        return requireNonNullElse(host, IngressRouter.ANY).toLowerCase(Locale.ROOT);
    }

    private static Stream<String> ruleHosts(Ingress ingress) {
        return ingress.getSpec().getRules().stream()
                .map(IngressRule::getHost)
                .map(IngressHostOwnership::normalized);
    }

    private static Stream<String> tlsHosts(Ingress ingress) {
        return ingress.getSpec().getTls().stream()
                .flatMap(tls -> tls.getHosts().stream())
                .map(IngressHostOwnership::normalized);
    }

    /**
     * Returns the most specific owned host that matches a request host, or {@link
     * IngressRouter#ANY}.
     */
    String ownedHostOf(String requestHost) {
        for (var name : IngressRouter.hosts(requestHost)) {
            if (namespaces.containsKey(name)) {
                return name;
            }
        }
        return IngressRouter.ANY;
    }

    /** Returns whether the Ingress may serve a normalized host. */
    boolean allows(Ingress ingress, String host) {
        var owner = namespaces.get(host);
        return owner == null
                || owner.equals(ingress.getMetadata().getNamespace())
                || (guests.containsKey(host) && IngressClasses.isNginx(ingress));
    }

    /**
     * Returns the hosts that the Ingress names but another namespace owns. Wildcard TLS hosts are
     * not counted, because their certificate can still serve the Ingress's own hosts.
     */
    List<String> conflicts(Ingress ingress) {
        return Stream.concat(
                        ruleHosts(ingress), tlsHosts(ingress).filter(host -> !host.startsWith("*")))
                .filter(host -> !allows(ingress, host))
                .distinct()
                .toList();
    }

    /**
     * Chooses each host's certificate from the namespace that owns the host, or else from a guest.
     * The certificate for hosts without an owner comes from the oldest TLS entry that lists no
     * hosts.
     *
     * @param offered the candidates, oldest Ingress first
     */
    <T> Map<String, T> certificates(List<CertificateCandidate<T>> offered) {
        var byNamespace = new HashMap<List<String>, T>();
        var chosen = new HashMap<String, T>();
        for (var certificateCandidate : offered) {
            byNamespace.putIfAbsent(
                    List.of(certificateCandidate.namespace(), certificateCandidate.host()),
                    certificateCandidate.certificate());
            if (certificateCandidate.host().equals(IngressRouter.ANY)) {
                chosen.putIfAbsent(IngressRouter.ANY, certificateCandidate.certificate());
            }
        }
        namespaces
                .keySet()
                .forEach(host ->
                        namespacesOf(host).stream()
                                .flatMap(namespace ->
                                        IngressRouter.hosts(host).stream()
                                                .map(name -> List.of(namespace, name)))
                                .flatMap(key -> Stream.ofNullable(byNamespace.get(key)))
                                .findFirst()
                                .ifPresent(certificate -> chosen.put(host, certificate)));
        return Map.copyOf(chosen);
    }

    /** A certificate that an Ingress in a namespace specifies for a normalized host. */
    record CertificateCandidate<T>(String namespace, String host, T certificate) {}
}
