package dev.kaptan.gateway.oidc;

import java.net.URI;
import java.util.List;
import java.util.Set;

/**
 * An OIDC identity provider.
 *
 * @param url the exact {@code iss} claim
 * @param discovery the URL of its discovery document
 * @param authorities the PEM CA certificates for its server, or empty for the system's CAs
 * @param audiences a token must contain one of these
 * @param algorithms the allowed signing algorithms
 */
record OidcIssuer(
        String url,
        URI discovery,
        String authorities,
        List<String> audiences,
        Set<String> algorithms,
        ClaimsToUserMapper rules) {

    /** The signing algorithms that upstream supports. None of them uses a shared secret. */
    static final Set<String> ALGORITHMS =
            Set.of("RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "PS256", "PS384", "PS512");

    OidcIssuer {
        audiences = List.copyOf(audiences);
        algorithms = Set.copyOf(algorithms);
    }

    /** Returns another issuer with the same CA, audiences and algorithms. */
    OidcIssuer at(String otherUrl) {
        return new OidcIssuer(
                otherUrl, defaultDiscovery(otherUrl), authorities, audiences, algorithms, rules);
    }

    static URI defaultDiscovery(String url) {
        return URI.create(url.replaceFirst("/$", "") + "/.well-known/openid-configuration");
    }

    OidcIssuer withAlgorithms(Set<String> others) {
        return new OidcIssuer(url, discovery, authorities, audiences, others, rules);
    }
}
