package dev.kaptan.api.engine.endpoints.flowcontrol;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * A FlowSchema: which requests it is about, and what tells their flows apart.
 *
 * @param precedence among several that match, the lowest decides
 * @param level the name of its PriorityLevelConfiguration
 */
record FlowSchema(
        String name,
        String uid,
        int precedence,
        String level,
        Distinguisher distinguisher,
        List<PolicyRules> rules) {

    /** Requests of one schema with the same value here are one flow. */
    enum Distinguisher {
        NONE,
        BY_USER,
        BY_NAMESPACE;

        static Distinguisher of(String type) {
            return switch (type) {
                case "ByUser" -> BY_USER;
                case "ByNamespace" -> BY_NAMESPACE;
                default -> NONE;
            };
        }

        String flow(User user, RequestInfo request) {
            return switch (this) {
                case NONE -> "";
                case BY_USER -> user.name();
                case BY_NAMESPACE -> request.namespace();
            };
        }
    }

    /** Subjects together with what they ask for. */
    record PolicyRules(List<FlowSubject> subjects, List<ResourceRule> resources, List<NonResourceRule> paths) {

        /** Asked of every request for each schema: streams would take most of the time. */
        boolean matches(User user, RequestInfo request) {
            return isAbout(user)
                    && (request.resourceRequest() ? hasResource(request) : hasPath(request));
        }

        private boolean isAbout(User user) {
            for (FlowSubject subject : subjects) {
                if (subject.is(user)) {
                    return true;
                }
            }
            return false;
        }

        private boolean hasResource(RequestInfo request) {
            for (ResourceRule rule : resources) {
                if (rule.matches(request)) {
                    return true;
                }
            }
            return false;
        }

        private boolean hasPath(RequestInfo request) {
            for (NonResourceRule rule : paths) {
                if (rule.matches(request)) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Requests for resources.
     *
     * @param clusterScope whether requests outside namespaces match, too
     */
    record ResourceRule(
            List<String> verbs,
            List<String> groups,
            List<String> resources,
            boolean clusterScope,
            List<String> namespaces) {

        boolean matches(RequestInfo request) {
            return has(verbs, request.verb())
                    && has(groups, request.apiGroup())
                    && (resources.contains("*") || resources.contains(resource(request)))
                    && (request.namespace().isEmpty()
                            ? clusterScope
                            : has(namespaces, request.namespace()));
        }

        private static String resource(RequestInfo request) {
            return request.subresource().isEmpty()
                    ? request.resource()
                    : request.resource() + "/" + request.subresource();
        }
    }

    /** Requests for paths that name no resource. */
    record NonResourceRule(List<String> verbs, List<String> paths) {

        boolean matches(RequestInfo request) {
            return has(verbs, request.verb())
                    && paths.stream().anyMatch(path -> covers(path, request.path()));
        }

        private static boolean covers(String pattern, String path) {
            return pattern.equals("*")
                    || pattern.equals(path)
                    || (pattern.endsWith("/*")
                            && path.startsWith(pattern.substring(0, pattern.length() - 1)));
        }
    }

    private static boolean has(List<String> allowed, String value) {
        return allowed.contains("*") || allowed.contains(value);
    }

    boolean matches(User user, RequestInfo request) {
        for (PolicyRules rule : rules) {
            if (rule.matches(user, request)) {
                return true;
            }
        }
        return false;
    }

    static FlowSchema of(ObjectNode schema) {
        JsonNode spec = schema.path("spec");
        return new FlowSchema(
                MetadataFields.name(schema),
                Json.text(schema, "metadata", "uid"),
                spec.path("matchingPrecedence").asInt(1000),
                Json.text(spec, "priorityLevelConfiguration", "name"),
                Distinguisher.of(Json.text(spec, "distinguisherMethod", "type")),
                spec.path("rules").valueStream().map(FlowSchema::rule).toList());
    }

    private static PolicyRules rule(JsonNode rule) {
        return new PolicyRules(
                rule.path("subjects").valueStream().map(FlowSubject::of).toList(),
                rule.path("resourceRules").valueStream().map(FlowSchema::resourceRule).toList(),
                rule.path("nonResourceRules").valueStream().map(FlowSchema::pathRule).toList());
    }

    private static ResourceRule resourceRule(JsonNode rule) {
        return new ResourceRule(
                texts(rule, "verbs"),
                texts(rule, "apiGroups"),
                texts(rule, "resources"),
                rule.path("clusterScope").asBoolean(false),
                texts(rule, "namespaces"));
    }

    private static NonResourceRule pathRule(JsonNode rule) {
        return new NonResourceRule(texts(rule, "verbs"), texts(rule, "nonResourceURLs"));
    }

    private static List<String> texts(JsonNode rule, String field) {
        return rule.path(field).valueStream().map(JsonNode::asString).toList();
    }
}
