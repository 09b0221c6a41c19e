package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** One test's admission webhooks: the server that handles them and their configurations. */
final class WebhookFixture implements AutoCloseable {

    static final String API = "/apis/admissionregistration.k8s.io/v1/";

    /** The kind of webhook configuration: validating or mutating. */
    enum WebhookType {
        VALIDATING,
        MUTATING;

        /** Returns the collection path of the configurations. */
        String path() {
            return API + name().toLowerCase(Locale.ROOT) + "webhookconfigurations";
        }
    }

    private final ClusterFixture cluster;
    private final WebhookServer webhookServer;
    private final List<String> configurations = new ArrayList<>();

    private WebhookFixture(ClusterFixture cluster, WebhookServer webhookServer) {
        this.cluster = cluster;
        this.webhookServer = webhookServer;
    }

    static WebhookFixture of(ClusterFixture cluster) throws Exception {
        return new WebhookFixture(cluster, WebhookServer.start(cluster));
    }

    /** Returns a webhook rule in YAML flow style. */
    static String rule(String operations, String group, String resources) {
        return "{operations: [%s], apiGroups: ['%s'], apiVersions: ['*'], resources: [%s]}"
                .formatted(operations, group, resources);
    }

    static ObjectNode allow() {
        return JsonTrees.object().put("allowed", true);
    }

    static ObjectNode deny(String reason) {
        ObjectNode response = JsonTrees.object().put("allowed", false);
        response.putObject("status").put("message", reason);
        return response;
    }

    /**
     * Builds a response that mutates the object.
     *
     * @param operations a JSON patch
     */
    static ObjectNode patch(String operations) {
        return allow().put("patchType", "JSONPatch")
                .put("patch", Base64.getEncoder().encodeToString(operations.getBytes(UTF_8)));
    }

    /** Sets the handler for webhooks with this path. */
    WebhookFixture handle(String path, Function<JsonNode, ObjectNode> handler) {
        webhookServer.handle(path, handler);
        return this;
    }

    /**
     * Returns the YAML of a webhook that matches cluster-scoped objects and those in the test's
     * namespace.
     *
     * @param fields additional fields, in YAML
     */
    String webhook(String path, String rule, String... fields) {
        return of(path.substring(1), webhookServer.clientConfig(path), rule, fields);
    }

    /** Returns a webhook whose certificate the API server cannot trust. */
    String untrustedWebhook(String name, String rule) {
        return of(name, webhookServer.untrustedClientConfig("/" + name), rule);
    }

    private String of(String name, String client, String rule, String... fields) {
        String more = fields.length == 0 ? "" : ", " + String.join(", ", fields);
        return """
        {name: %s.example.com, clientConfig: %s, rules: [%s], sideEffects: None,
         admissionReviewVersions: [v1], namespaceSelector: {matchLabels: {
           kubernetes.io/metadata.name: %s}}%s}
        """
                .formatted(name, client, rule, cluster.namespace(), more);
    }

    /**
     * Registers webhooks.
     *
     * @return the path of their configuration
     */
    String register(WebhookType type, String name, String... webhooks) {
        String path = type.path() + "/" + cluster.unique(name);
        configurations.add(path);
        cluster.create(
                type.path(),
                "{metadata: {name: %s, labels: {conformance: %s}}, webhooks: [%s]}"
                        .formatted(
                                cluster.unique(name),
                                cluster.namespace(),
                                String.join(",", webhooks)));
        return path;
    }

    @Override
    public void close() {
        configurations.forEach(cluster::delete);
        webhookServer.close();
    }
}
