package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;

/**
 * The default FlowSchemas and priority levels, read from the {@code flowcontrol.yaml} class path
 * resource.
 */
final class FlowControlDefaults {

    private static final String API = "flowcontrol.apiserver.k8s.io/v1";

    /**
     * The annotation that allows spec updates at startup. Any value other than {@code true} means
     * that an administrator manages the object.
     */
    private static final String AUTO_UPDATE = "apf.kubernetes.io/autoupdate-spec";

    static final Set<String> MANDATORY = Set.of("exempt", "catch-all");

    private static final int QUEUE_LENGTH = 50;

    private final ObjectNode document;

    private FlowControlDefaults(ObjectNode document) {
        this.document = document;
    }

    static FlowControlDefaults read() {
        return new FlowControlDefaults(BootstrapManifestLoader.read("flowcontrol.yaml"));
    }

    List<ObjectNode> priorityLevels() {
        return Json.objectsAt(document, "priorityLevels").stream()
                .map(FlowControlDefaults::priorityLevel)
                .toList();
    }

    private static ObjectNode priorityLevel(ObjectNode entry) {
        ObjectNode level = object("PriorityLevelConfiguration", entry);
        ObjectNode spec = level.putObject("spec");
        if (!entry.has("shares")) {
            spec.put("type", "Exempt")
                    .putObject("exempt")
                    .put("nominalConcurrencyShares", 0)
                    .put("lendablePercent", 0);
            return level;
        }
        ObjectNode limited = spec.put("type", "Limited").putObject("limited");
        limited.set("nominalConcurrencyShares", entry.path("shares"));
        limited.set("lendablePercent", entry.path("lendable"));
        ObjectNode response = limited.putObject("limitResponse");
        if (!entry.has("queues")) {
            response.put("type", "Reject");
            return level;
        }
        ObjectNode queuing = response.put("type", "Queue").putObject("queuing");
        queuing.set("queues", entry.path("queues"));
        queuing.set("handSize", entry.path("handSize"));
        queuing.put("queueLengthLimit", QUEUE_LENGTH);
        return level;
    }

    List<ObjectNode> flowSchemas() {
        return Json.objectsAt(document, "flowSchemas").stream()
                .map(FlowControlDefaults::flowSchema)
                .toList();
    }

    private static ObjectNode flowSchema(ObjectNode entry) {
        ObjectNode schema = object("FlowSchema", entry);
        ObjectNode spec = schema.putObject("spec");
        spec.putObject("priorityLevelConfiguration").set("name", entry.path("level"));
        spec.set("matchingPrecedence", entry.path("precedence"));
        if (entry.has("flowsBy")) {
            spec.putObject("distinguisherMethod").set("type", entry.path("flowsBy"));
        }
        ObjectNode rule = spec.putArray("rules").addObject();
        subjects(rule.putArray("subjects"), entry);
        boolean everything = !entry.has("resources") && !entry.has("paths");
        if (everything) {
            all(all(rule.putArray("resourceRules").addObject(), "verbs", "apiGroups"), "resources")
                    .put("clusterScope", true)
                    .putArray("namespaces")
                    .add("*");
            all(rule.putArray("nonResourceRules").addObject(), "verbs", "nonResourceURLs");
        }
        if (entry.has("resources")) {
            rule.set("resourceRules", entry.path("resources"));
        }
        if (entry.has("paths")) {
            ObjectNode paths = rule.putArray("nonResourceRules").addObject();
            paths.putArray("verbs").add("get");
            paths.set("nonResourceURLs", entry.path("paths"));
        }
        return schema;
    }

    private static ObjectNode all(ObjectNode rule, String... fields) {
        for (String field : fields) {
            rule.putArray(field).add("*");
        }
        return rule;
    }

    private static void subjects(ArrayNode subjects, ObjectNode entry) {
        for (JsonNode group : entry.path("groups")) {
            subjects.addObject().put("kind", "Group").putObject("group").set("name", group);
        }
        for (JsonNode user : entry.path("users")) {
            subjects.addObject().put("kind", "User").putObject("user").set("name", user);
        }
        for (JsonNode account : entry.path("serviceAccounts")) {
            subjects.addObject()
                    .put("kind", "ServiceAccount")
                    .putObject("serviceAccount")
                    .put("namespace", "kube-system")
                    .set("name", account);
        }
    }

    private static ObjectNode object(String kind, ObjectNode entry) {
        ObjectNode object = Json.object();
        object.put("apiVersion", API).put("kind", kind);
        ObjectNode metadata = object.putObject("metadata");
        metadata.set("name", entry.path("name"));
        metadata.putObject("annotations").put(AUTO_UPDATE, "true");
        return object;
    }

    /**
     * Updates {@code existing} in place with the default spec, unless an administrator manages it.
     * Mandatory objects are always updated, because requests would match nothing without them.
     */
    static ObjectNode withSpec(ObjectNode existing, ObjectNode desired) {
        if (MANDATORY.contains(Json.text(existing, "metadata", "name"))
                || Json.text(existing, "metadata", "annotations", AUTO_UPDATE).equals("true")) {
            existing.set("spec", desired.path("spec").deepCopy());
        }
        return existing;
    }
}
