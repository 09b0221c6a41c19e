package dev.kaptan.gateway.oidc;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Upstream's legacy {@code --oidc-*} settings for one provider.
 *
 * @param clientId the required token audience
 * @param usernamePrefix {@code -} for no prefix. If empty, the prefix is the issuer URL and {@code
 *     #}, or nothing if the user name claim is {@code email}
 * @param groupsClaim empty if tokens carry no groups
 * @param algorithms the allowed signing algorithms, named as in RFC 7518
 * @param requiredClaims the claims and values that tokens must have
 * @param caFile the CAs for the provider's server, or null for the system's CAs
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
                    "kaptan.gateway.oidc.signing-algs must be a subset of "
                            + OidcIssuer.ALGORITHMS.stream().sorted().toList());
        }
    }

    /**
     * Converts the settings to an issuer.
     *
     * @throws IllegalArgumentException naming the invalid field as it would appear in an {@code
     *     AuthenticationConfiguration}
     */
    OidcIssuer issuer() {
        try {
            var file = AuthenticationConfigFile.parse(configuration());
            return file.issuers().getFirst().withAlgorithms(algorithms);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("kaptan.gateway.oidc.*: " + e.getMessage(), e);
        }
    }

    /** Returns the equivalent {@code AuthenticationConfiguration}. */
    ObjectNode configuration() {
        ObjectNode file = Json.object();
        file.put("apiVersion", "apiserver.config.k8s.io/v1");
        file.put("kind", "AuthenticationConfiguration");
        ObjectNode jwt = file.putArray("jwt").addObject();
        ObjectNode issuer = jwt.putObject("issuer").put("url", issuerUrl);
        issuer.putArray("audiences").add(clientId);
        if (caFile != null) {
            issuer.put("certificateAuthority", readFile(caFile));
        }
        ObjectNode mappings = jwt.putObject("claimMappings");
        mappings.putObject("username")
                .put("claim", usernameClaim)
                .put("prefix", effectiveUsernamePrefix());
        if (!groupsClaim.isEmpty()) {
            mappings.putObject("groups").put("claim", groupsClaim).put("prefix", groupsPrefix);
        }
        ArrayNode rules = jwt.putArray("claimValidationRules");
        new TreeMap<>(requiredClaims)
                .forEach((claim, value) ->
                        rules.addObject().put("claim", claim).put("requiredValue", value));
        return file;
    }

    /**
     * Returns the user name prefix. As in upstream, it defaults to the issuer URL, which keeps the
     * users of different issuers distinct.
     */
    private String effectiveUsernamePrefix() {
        return switch (usernamePrefix) {
            case "-" -> "";
            case "" -> usernameClaim.equals("email") ? "" : issuerUrl + "#";
            default -> usernamePrefix;
        };
    }

    private static String readFile(Path file) {
        try {
            return FileLimit.SETTINGS.readString(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
