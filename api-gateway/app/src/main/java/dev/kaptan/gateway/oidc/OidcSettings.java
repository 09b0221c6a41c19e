package dev.kaptan.gateway.oidc;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Upstream's older settings {@code --oidc-*} of one provider.
 *
 * @param clientId that tokens must be meant for
 * @param usernamePrefix {@code -} for none; empty: the issuer and {@code #}, but none for {@code
 *     email}
 * @param groupsClaim empty where tokens tell no groups
 * @param algorithms by which tokens may be signed, named as in RFC 7518
 * @param requiredClaims claims that tokens must have, with their values
 * @param caFile authorities of the provider's server; null for those that the JVM trusts
 */
public record OidcSettings(
        String issuerUrl,
        String clientId,
        String usernameClaim,
        String usernamePrefix,
        String groupsClaim,
        String groupsPrefix,
        Set<String> algorithms,
        Map<String, String> requiredClaims,
        @Nullable Path caFile) {

    public OidcSettings {
        algorithms = Set.copyOf(algorithms);
        requiredClaims = Map.copyOf(requiredClaims);
        if (algorithms.isEmpty() || !OidcIssuer.ALGORITHMS.containsAll(algorithms)) {
            throw new IllegalArgumentException(
                    "kaptan.gateway.oidc.signing-algs must be some of "
                            + OidcIssuer.ALGORITHMS.stream().sorted().toList());
        }
    }

    /**
     * @throws IllegalArgumentException naming what is wrong, as an {@code
     *     AuthenticationConfiguration} has it
     */
    OidcIssuer issuer() {
        try {
            var file = AuthenticationConfigFile.parse(configuration());
            return file.issuers().getFirst().withAlgorithms(algorithms);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("kaptan.gateway.oidc.*: " + e.getMessage(), e);
        }
    }

    /** What an {@code AuthenticationConfiguration} would say. */
    ObjectNode configuration() {
        ObjectNode file = Json.object();
        file.put("apiVersion", "apiserver.config.k8s.io/v1");
        file.put("kind", "AuthenticationConfiguration");
        ObjectNode jwt = file.putArray("jwt").addObject();
        ObjectNode issuer = jwt.putObject("issuer").put("url", issuerUrl);
        issuer.putArray("audiences").add(clientId);
        if (caFile != null) {
            issuer.put("certificateAuthority", text(caFile));
        }
        ObjectNode mappings = jwt.putObject("claimMappings");
        mappings.putObject("username").put("claim", usernameClaim).put("prefix", namesBegin());
        if (!groupsClaim.isEmpty()) {
            mappings.putObject("groups").put("claim", groupsClaim).put("prefix", groupsPrefix);
        }
        ArrayNode rules = jwt.putArray("claimValidationRules");
        new TreeMap<>(requiredClaims)
                .forEach((claim, value) ->
                        rules.addObject().put("claim", claim).put("requiredValue", value));
        return file;
    }

    /** As upstream, which keeps names of different issuers apart unless it is told otherwise. */
    private String namesBegin() {
        return switch (usernamePrefix) {
            case "-" -> "";
            case "" -> usernameClaim.equals("email") ? "" : issuerUrl + "#";
            default -> usernamePrefix;
        };
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
