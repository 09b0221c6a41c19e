package dev.kaptan.gateway.oidc;

import java.net.URI;
import java.util.List;
import java.util.Set;

/**
 * An identity provider.
 *
 * @param url the {@code iss} claim, character for character
 * @param discovery where its metadata is
 * @param authorities PEM certificates that sign its server's; empty for those that the JVM trusts
 * @param audiences one of them must be in the token
 * @param algorithms by which tokens may be signed
 */
record OidcIssuer(
        String url,
        URI discovery,
        String authorities,
        List<String> audiences,
        Set<String> algorithms,
        ClaimsToUserMapper rules) {

    /** Upstream's; a shared secret is none of them. */
    static final Set<String> ALGORITHMS =
            Set.of("RS256", "RS384", "RS512", "ES256", "ES384", "ES512", "PS256", "PS384", "PS512");

    OidcIssuer {
        audiences = List.copyOf(audiences);
        algorithms = Set.copyOf(algorithms);
    }

    OidcIssuer withAlgorithms(Set<String> others) {
        return new OidcIssuer(url, discovery, authorities, audiences, others, rules);
    }
}
