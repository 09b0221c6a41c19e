package dev.kaptan.gateway.authorization;

import static dev.kaptan.gateway.config.StrictConfigReader.objects;
import static dev.kaptan.gateway.config.StrictConfigReader.require;
import static dev.kaptan.gateway.config.StrictConfigReader.requireKnown;
import static dev.kaptan.gateway.config.StrictConfigReader.required;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.gateway.config.StrictConfigReader;
import dev.kaptan.gateway.webhook.KubeconfigWebhookClient;
import dev.kaptan.gateway.webhook.WebhookAuthorizer;
import dev.kaptan.gateway.webhook.WebhookAuthorizer.WebhookSettings;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/#using-configuration-file-for-authorization">upstream's
 * AuthorizationConfiguration</a>.
 */
public final class AuthorizationConfigFile {

    private static final Set<String> API_VERSIONS =
            Set.of("apiserver.config.k8s.io/v1", "apiserver.config.k8s.io/v1beta1");
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

    /** Creates a configured authorizer, given the built-in Node and RBAC authorizers. */
    private interface AuthorizerFactory {
        Authorizer create(Authorizer node, Authorizer rbac);
    }

    /** The configured authorizers and the other files that the configuration refers to. */
    public record LoadedConfig(AuthorizerChainFactory order, List<Path> referencedFiles) {
        public LoadedConfig {
            referencedFiles = List.copyOf(referencedFiles);
        }
    }

    private final Path configFile;
    private final @Nullable Path policy;
    private final List<Path> referencedFiles = new ArrayList<>();

    private AuthorizationConfigFile(Path configFile, @Nullable Path policy) {
        this.configFile = configFile;
        this.policy = policy;
    }

    /**
     * Reads the configuration file.
     *
     * @param policy the ABAC policy file, for authorizers of type {@code ABAC}
     * @throws IllegalArgumentException naming the file and field, if the configuration is invalid
     */
    public static LoadedConfig read(Path file, @Nullable Path policy) {
        var reader = new AuthorizationConfigFile(file, policy);
        List<AuthorizerFactory> entries = StrictConfigReader.read(file, reader::parse);
        return new LoadedConfig(
                (node, rbac) -> entries.stream().map(each -> each.create(node, rbac)).toList(),
                reader.referencedFiles);
    }

    private List<AuthorizerFactory> parse(ObjectNode file) {
        require(
                API_VERSIONS.contains(Json.text(file, "apiVersion"))
                        && Json.text(file, "kind").equals("AuthorizationConfiguration"),
                "it must have apiVersion: apiserver.config.k8s.io/v1 and kind:"
                        + " AuthorizationConfiguration");
        requireKnown(file, "", "apiVersion", "kind", "authorizers");
        List<ObjectNode> all = objects(file, "", "authorizers");
        require(!all.isEmpty(), "authorizers: at least one authorization mode must be defined");
        var entries = new ArrayList<AuthorizerFactory>();
        var seen = new HashSet<String>();
        for (ObjectNode authorizer : all) {
            String field = "authorizers[" + entries.size() + "].";
            requireKnown(authorizer, field, "type", "name", "webhook");
            String type = Json.text(authorizer, "type");
            String name = Json.text(authorizer, "name");
            require(!name.isEmpty(), field + "name: Required value");
            require(seen.add("name " + name), field + "name: Duplicate value");
            require(
                    type.equals("Webhook") || seen.add("type " + type),
                    field + "type: Duplicate value");
            require(
                    type.equals("Webhook") == authorizer.has("webhook"),
                    field + "webhook: must be set if and only if the type is Webhook");
            entries.add(entry(type, authorizer, field));
        }
        return entries;
    }

    private AuthorizerFactory entry(String type, ObjectNode authorizer, String field) {
        return switch (type) {
            case "Node" -> (node, _) -> node;
            case "RBAC" -> (_, rbac) -> rbac;
            case "AlwaysAllow" -> always(new Decision.Allowed(""));
            case "AlwaysDeny" -> always(new Decision.NoOpinion("Everything is forbidden."));
            case "ABAC" -> {
                if (policy == null) {
                    throw new IllegalArgumentException(
                            field + "type: ABAC needs kaptan.gateway.authorization-policy-file");
                }
                Authorizer abac = AbacAuthorizer.read(policy);
                yield (_, _) -> abac;
            }
            case "Webhook" -> {
                Authorizer webhook = webhook(authorizer, field);
                yield (_, _) -> webhook;
            }
            default ->
                    throw new IllegalArgumentException(
                            field
                                    + "type: must be one of ABAC, AlwaysAllow, AlwaysDeny, Node,"
                                    + " RBAC, Webhook");
        };
    }

    private static AuthorizerFactory always(Decision decision) {
        return (_, _) -> (_, _) -> decision;
    }

    private Authorizer webhook(ObjectNode authorizer, String field) {
        ObjectNode webhook = required(authorizer, field, "webhook");
        String at = field + "webhook.";
        requireKnown(
                webhook,
                at,
                "authorizedTTL",
                "unauthorizedTTL",
                "timeout",
                "subjectAccessReviewVersion",
                "matchConditionSubjectAccessReviewVersion",
                "failurePolicy",
                "connectionInfo",
                "matchConditions");
        Duration timeout = duration(webhook, at, "timeout", "0s");
        require(
                timeout.isPositive() && timeout.compareTo(MAX_TIMEOUT) <= 0,
                at + "timeout: must be greater than 0s and at most 30s");
        var conditions = new ArrayList<String>();
        for (ObjectNode condition : objects(webhook, at, "matchConditions")) {
            requireKnown(condition, at + "matchConditions[].", "expression");
            conditions.add(Json.text(condition, "expression"));
        }
        require(
                conditions.isEmpty()
                        || Json.text(webhook, "matchConditionSubjectAccessReviewVersion")
                                .equals("v1"),
                at + "matchConditionSubjectAccessReviewVersion: must be v1");
        var settings =
                new WebhookSettings(
                        Json.text(authorizer, "name"),
                        choice(webhook, at, "subjectAccessReviewVersion", "v1", "v1beta1"),
                        timeout,
                        duration(webhook, at, "authorizedTTL", "5m"),
                        duration(webhook, at, "unauthorizedTTL", "30s"),
                        choice(webhook, at, "failurePolicy", "Deny", "NoOpinion").equals("Deny"),
                        conditions);
        var server = KubeconfigWebhookClient.read(kubeconfig(webhook, at));
        referencedFiles.addAll(server.files());
        return WebhookAuthorizer.of(settings, server);
    }

    private Path kubeconfig(ObjectNode webhook, String field) {
        ObjectNode connection = required(webhook, field, "connectionInfo");
        requireKnown(connection, field + "connectionInfo.", "type", "kubeConfigFile");
        choice(connection, field + "connectionInfo.", "type", "KubeConfigFile");
        String file = Json.text(connection, "kubeConfigFile");
        require(!file.isEmpty(), field + "connectionInfo.kubeConfigFile: Required value");
        return configFile.resolveSibling(file);
    }

    private static String choice(ObjectNode parent, String prefix, String name, String... values) {
        String value = Json.text(parent, name);
        require(
                List.of(values).contains(value),
                prefix + name + ": must be " + String.join(" or ", values));
        return value;
    }

    private static Duration duration(
            ObjectNode parent, String prefix, String name, String fallback) {
        String text = Json.text(parent, name);
        try {
            return GoDuration.parse(text.isEmpty() ? fallback : text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    prefix + name + ": must be a duration such as 30s, not " + text, e);
        }
    }
}
