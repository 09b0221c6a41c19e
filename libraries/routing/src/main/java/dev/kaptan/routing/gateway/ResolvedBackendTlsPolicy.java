package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicy;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicySpec;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.SubjectAltName;

import org.jspecify.annotations.Nullable;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A BackendTLSPolicy and its validation results.
 *
 * @param rejection why it is not accepted
 * @param unresolved why one of its CA references cannot be resolved
 * @param authorities the trusted certificates; empty for those of the system, if there is no
 *     problem
 */
public record ResolvedBackendTlsPolicy(
        BackendTLSPolicy policy,
        @Nullable GatewayProblem rejection,
        @Nullable GatewayProblem unresolved,
        List<X509Certificate> authorities) {

    static ResolvedBackendTlsPolicy of(
            BackendTLSPolicy policy, Function<ObjectKey, @Nullable ConfigMap> configMaps) {
        var authorities = new ArrayList<X509Certificate>();
        GatewayProblem unresolved = null;
        for (var reference : policy.getSpec().getValidation().getCaCertificateRefs()) {
            var key = new ObjectKey(policy.getMetadata().getNamespace(), reference.getName());
            boolean configMap =
                    requireNonNullElse(reference.getGroup(), "").isEmpty()
                            && "ConfigMap".equals(reference.getKind());
            List<X509Certificate> found =
                    configMap ? certificates(configMaps.apply(key)) : List.of();
            authorities.addAll(found);
            if (found.isEmpty()) {
                unresolved =
                        configMap
                                ? new GatewayProblem(
                                        "InvalidCACertificateRef",
                                        "there is no ConfigMap %s with a certificate in ca.crt"
                                                .formatted(key))
                                : new GatewayProblem(
                                        "InvalidKind",
                                        "CA certificates must be in a ConfigMap, not in a "
                                                + reference.getKind());
            }
        }
        var rejection =
                unresolved != null && authorities.isEmpty()
                        ? new GatewayProblem("NoValidCACertificate", unresolved.message())
                        : invalid(policy.getSpec());
        return new ResolvedBackendTlsPolicy(
                policy, rejection, unresolved, List.copyOf(authorities));
    }

    /** Returns why no request may go to the policy's backends, or null if the policy is usable. */
    public @Nullable GatewayProblem problem() {
        return rejection == null ? unresolved : rejection;
    }

    /** Returns the name to send as SNI. */
    public String hostname() {
        return policy.getSpec().getValidation().getHostname();
    }

    /** Returns the host names and URIs of which a backend's certificate must have one. */
    public List<String> subjectAltNames() {
        return policy.getSpec().getValidation().getSubjectAltNames().stream()
                .map(ResolvedBackendTlsPolicy::value)
                .toList();
    }

    private static String value(SubjectAltName name) {
        return requireNonNullElse(
                "URI".equals(name.getType()) ? name.getUri() : name.getHostname(), "");
    }

    private static List<X509Certificate> certificates(@Nullable ConfigMap configMap) {
        var text =
                configMap == null || configMap.getData() == null
                        ? ""
                        : configMap.getData().getOrDefault("ca.crt", "");
        return PemBlock.certificates(text);
    }

    private static @Nullable GatewayProblem invalid(BackendTLSPolicySpec spec) {
        var validation = spec.getValidation();
        var wellKnown = validation.getWellKnownCACertificates();
        if (validation.getCaCertificateRefs().isEmpty()
                ? !"System".equals(wellKnown)
                : wellKnown != null) {
            return new GatewayProblem(
                    "Invalid",
                    "validation needs either caCertificateRefs or wellKnownCACertificates: System");
        }
        if (validation.getSubjectAltNames().stream().anyMatch(each -> value(each).isEmpty())) {
            return new GatewayProblem("Invalid", "a subjectAltName lacks the field of its type");
        }
        return spec.getOptions() == null || spec.getOptions().isEmpty()
                ? null
                : new GatewayProblem("Invalid", "options are not supported");
    }
}
