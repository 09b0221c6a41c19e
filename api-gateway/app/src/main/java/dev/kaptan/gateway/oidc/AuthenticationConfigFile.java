package dev.kaptan.gateway.oidc;

import static dev.kaptan.gateway.config.StrictConfigReader.object;
import static dev.kaptan.gateway.config.StrictConfigReader.objects;
import static dev.kaptan.gateway.config.StrictConfigReader.require;
import static dev.kaptan.gateway.config.StrictConfigReader.requireKnown;
import static dev.kaptan.gateway.config.StrictConfigReader.required;
import static dev.kaptan.gateway.config.StrictConfigReader.strings;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.config.StrictConfigReader;
import dev.kaptan.gateway.oidc.ClaimsToUserMapper.ValidationRule;
import dev.kaptan.gateway.security.AnonymousAccess;
import dev.kaptan.helpers.PemBlock;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A parsed upstream <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#using-authentication-configuration">AuthenticationConfiguration</a>
 * file.
 *
 * @param anonymous null if the file does not configure anonymous access
 */
record AuthenticationConfigFile(List<OidcIssuer> issuers, @Nullable AnonymousAccess anonymous) {

    private static final Set<String> API_VERSIONS =
            Set.of(
                    "apiserver.config.k8s.io/v1",
                    "apiserver.config.k8s.io/v1beta1",
                    "apiserver.config.k8s.io/v1alpha1");

    AuthenticationConfigFile {
        issuers = List.copyOf(issuers);
    }

    /** Reads the file. Throws an IllegalArgumentException that names any invalid field. */
    static AuthenticationConfigFile read(Path file) {
        return StrictConfigReader.read(file, AuthenticationConfigFile::parse);
    }

    static AuthenticationConfigFile parse(ObjectNode file) {
        require(
                API_VERSIONS.contains(Json.text(file, "apiVersion"))
                        && Json.text(file, "kind").equals("AuthenticationConfiguration"),
                "it must have apiVersion: apiserver.config.k8s.io/v1 and kind:"
                        + " AuthenticationConfiguration");
        requireKnown(file, "", "apiVersion", "kind", "jwt", "anonymous");
        var issuers = new ArrayList<OidcIssuer>();
        var urls = new HashSet<String>();
        List<ObjectNode> all = objects(file, "", "jwt");
        for (int i = 0; i < all.size(); i++) {
            String field = "jwt[" + i + "]";
            OidcIssuer issuer = issuer(all.get(i), field);
            require(urls.add(issuer.url()), field + ".issuer.url: Duplicate value");
            issuers.add(issuer);
        }
        return new AuthenticationConfigFile(issuers, AnonymousAccess.read(file));
    }

    private static OidcIssuer issuer(ObjectNode jwt, String field) {
        requireKnown(
                jwt,
                field + ".",
                "issuer",
                "claimValidationRules",
                "claimMappings",
                "userValidationRules");
        ObjectNode issuer = required(jwt, field + ".", "issuer");
        String at = field + ".issuer.";
        requireKnown(
                issuer,
                at,
                "url",
                "discoveryURL",
                "certificateAuthority",
                "audiences",
                "audienceMatchPolicy",
                "egressSelectorType");
        // There is no egress proxy to select: the gateway reaches both networks itself.
        require(
                Json.text(issuer, "egressSelectorType").matches("|controlplane|cluster"),
                at + "egressSelectorType: egress selector must be either controlplane or cluster");
        String url = requireHttps(Json.text(issuer, "url"), at + "url");
        String discovery = Json.text(issuer, "discoveryURL");
        List<String> audiences = strings(issuer, at, "audiences");
        require(!audiences.isEmpty(), at + "audiences: at least one jwt audience is required");
        require(
                audiences.size() == 1
                        || Json.text(issuer, "audienceMatchPolicy").equals("MatchAny"),
                at + "audienceMatchPolicy: must be MatchAny for multiple audiences");
        var authorities = Json.text(issuer, "certificateAuthority");
        require(
                authorities.isBlank() || !PemBlock.certificates(authorities).isEmpty(),
                at + "certificateAuthority: must be certificates in PEM format");
        return new OidcIssuer(
                url,
                discovery.isEmpty()
                        ? OidcIssuer.defaultDiscovery(url)
                        : URI.create(requireHttps(discovery, at + "discoveryURL")),
                authorities,
                audiences,
                OidcIssuer.ALGORITHMS,
                rules(jwt, field));
    }

    private static ClaimsToUserMapper rules(ObjectNode jwt, String field) {
        ObjectNode mappings = required(jwt, field + ".", "claimMappings");
        String at = field + ".claimMappings.";
        requireKnown(mappings, at, "username", "groups", "uid", "extra");
        ClaimMapping username = mapping(mappings, "username", at, true);
        require(
                !(username instanceof ClaimMapping.Unmapped),
                at + "username: claim or expression is required");
        requireVerifiedEmail(jwt, at + "username.expression");
        return new ClaimsToUserMapper(
                requirements(jwt, "claimValidationRules", "claims", field),
                username,
                mapping(mappings, "groups", at, true),
                mapping(mappings, "uid", at, false),
                extra(mappings, at),
                requirements(jwt, "userValidationRules", "user", field));
    }

    /**
     * Requires a check of {@code email_verified} if the user name comes from {@code email}, because
     * many providers accept unverified addresses.
     */
    private static void requireVerifiedEmail(ObjectNode jwt, String field) {
        String username = Json.text(jwt, "claimMappings", "username", "expression");
        var all = new ArrayList<>(List.of(username));
        Json.objectsAt(jwt, "claimMappings", "extra")
                .forEach(each -> all.add(Json.text(each, "valueExpression")));
        Json.objectsAt(jwt, "claimValidationRules")
                .forEach(each -> all.add(Json.text(each, "expression")));
        require(
                !ClaimExpression.referencesClaim("email", username)
                        || all.stream()
                                .anyMatch(each ->
                                        ClaimExpression.referencesClaim("email_verified", each)),
                field
                        + ": claims.email_verified must be used in"
                        + " claimMappings.username.expression or"
                        + " claimMappings.extra[*].valueExpression or"
                        + " claimValidationRules[*].expression when claims.email is used in"
                        + " claimMappings.username.expression");
    }

    /**
     * Parses one entry of {@code claimMappings}.
     *
     * @param prefixed whether a {@code claim} mapping must set {@code prefix}, even if empty
     */
    private static ClaimMapping mapping(
            ObjectNode mappings, String name, String parent, boolean prefixed) {
        ObjectNode mapping = object(mappings, parent, name);
        if (mapping == null) {
            return new ClaimMapping.Unmapped();
        }
        String field = parent + name;
        requireKnown(mapping, field + ".", "claim", "prefix", "expression");
        String claim = Json.text(mapping, "claim");
        String expression = Json.text(mapping, "expression");
        require(
                claim.isEmpty() || expression.isEmpty(),
                field + ": claim and expression can't both be set");
        if (!expression.isEmpty()) {
            require(!mapping.has("prefix"), field + ".prefix: cannot be set with an expression");
            return new ClaimMapping.FromExpression(
                    ClaimExpression.of(expression, "claims", field + ".expression"));
        }
        if (claim.isEmpty()) {
            return new ClaimMapping.Unmapped();
        }
        require(
                !prefixed || mapping.hasNonNull("prefix"),
                field
                        + ".prefix: prefix is required when claim is set. It can be set to an empty"
                        + " string to disable prefixing");
        return new ClaimMapping.FromClaim(claim, Json.text(mapping, "prefix"));
    }

    private static Map<String, ClaimMapping> extra(ObjectNode mappings, String parent) {
        var extra = new LinkedHashMap<String, ClaimMapping>();
        List<ObjectNode> listed = objects(mappings, parent, "extra");
        for (int i = 0; i < listed.size(); i++) {
            String field = parent + "extra[" + i + "]";
            requireKnown(listed.get(i), field + ".", "key", "valueExpression");
            String key = Json.text(listed.get(i), "key");
            require(
                    key.matches("[a-z0-9.-]+/[^A-Z\\s]+") && !isReserved(key),
                    field
                            + ".key: must be a domain-prefixed path in lower case, such as"
                            + " example.org/foo, outside of kubernetes.io and k8s.io");
            var value =
                    ClaimExpression.of(
                            Json.text(listed.get(i), "valueExpression"),
                            "claims",
                            field + ".valueExpression");
            require(
                    extra.put(key, new ClaimMapping.FromExpression(value)) == null,
                    field + ".key: Duplicate value");
        }
        return extra;
    }

    private static boolean isReserved(String key) {
        String domain = "." + key.substring(0, key.indexOf('/'));
        return domain.endsWith(".kubernetes.io") || domain.endsWith(".k8s.io");
    }

    private static List<ValidationRule> requirements(
            ObjectNode jwt, String list, String variable, String parent) {
        var requirements = new ArrayList<ValidationRule>();
        List<ObjectNode> listed = objects(jwt, parent + ".", list);
        for (int i = 0; i < listed.size(); i++) {
            ObjectNode rule = listed.get(i);
            String field = parent + "." + list + "[" + i + "]";
            requireKnown(rule, field + ".", "claim", "requiredValue", "expression", "message");
            String claim = Json.text(rule, "claim");
            String expression = Json.text(rule, "expression");
            require(
                    claim.isEmpty() != expression.isEmpty(),
                    field + ": claim or expression is required, and not both");
            requirements.add(
                    expression.isEmpty()
                            ? ValidationRule.claim(claim, Json.text(rule, "requiredValue"))
                            : ValidationRule.expression(
                                    ClaimExpression.of(expression, variable, field + ".expression"),
                                    Json.text(rule, "message")));
        }
        return requirements;
    }

    private static String requireHttps(String url, String field) {
        require(url.startsWith("https://"), field + ": URL scheme must be https");
        return url;
    }
}
