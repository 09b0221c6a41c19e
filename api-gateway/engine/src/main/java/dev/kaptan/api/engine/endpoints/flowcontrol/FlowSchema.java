package dev.kaptan.api.engine.endpoints.flowcontrol;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * A parsed FlowSchema: which requests it matches and how it separates them into flows.
 *
 * @param precedence the lowest value wins if several schemas match
 * @param level the name of its PriorityLevelConfiguration
 */
record FlowSchema(
        String name,
        String uid,
        int precedence,
        String level,
        Distinguisher distinguisher,
        List<PolicyRules> rules) {

    /**
     * The distinguisher method. Requests of one schema with the same distinguisher value form one
     * flow.
     */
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

    /** A set of subjects and the resource and non-resource rules that apply to them. */
    record PolicyRules(
            List<FlowSubject> subjects, List<ResourceRule> resources, List<NonResourceRule> paths) {

        /**
         * Returns whether the rules match. Uses loops instead of streams, because it runs for every
         * request and FlowSchema.
         */
        boolean matches(User user, RequestInfo request) {
            return matchesSubject(user)
                    && (request.resourceRequest() ? hasResource(request) : hasPath(request));
        }

        private boolean matchesSubject(User user) {
            for (FlowSubject subject : subjects) {
                if (subject.matches(user)) {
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
     * Matches resource requests.
     *
     * @param clusterScope whether cluster-scoped requests also match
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

    /** Matches non-resource requests. */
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
