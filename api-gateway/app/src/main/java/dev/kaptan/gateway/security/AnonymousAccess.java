package dev.kaptan.gateway.security;

import static dev.kaptan.gateway.config.StrictConfigReader.object;
import static dev.kaptan.gateway.config.StrictConfigReader.objects;
import static dev.kaptan.gateway.config.StrictConfigReader.require;
import static dev.kaptan.gateway.config.StrictConfigReader.requireKnown;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.Set;

/**
 * Whether requests without credentials proceed as {@code system:anonymous}.
 *
 * @param paths the exact paths open to them, or empty for all
 */
public record AnonymousAccess(boolean enabled, Set<String> paths) {

    public AnonymousAccess {
        paths = Set.copyOf(paths);
    }

    public static AnonymousAccess everywhere(boolean enabled) {
        return new AnonymousAccess(enabled, Set.of());
    }

    /**
     * Reads the {@code anonymous} field of upstream's {@code AuthenticationConfiguration}, or
     * returns null if it is missing.
     *
     * @throws IllegalArgumentException naming the invalid field
     */
    public static @Nullable AnonymousAccess read(ObjectNode file) {
        ObjectNode anonymous = object(file, "", "anonymous");
        if (anonymous == null) {
            return null;
        }
        requireKnown(anonymous, "anonymous.", "enabled", "conditions");
        JsonNode enabled = anonymous.path("enabled");
        require(
                enabled.isMissingNode() || enabled.isBoolean(),
                "anonymous.enabled: must be true or false");
        var paths = new HashSet<String>();
        for (ObjectNode condition : objects(anonymous, "anonymous.", "conditions")) {
            String field = "anonymous.conditions[" + paths.size() + "].";
            requireKnown(condition, field, "path");
            String path = Json.text(condition, "path");
            require(path.startsWith("/"), field + "path: must begin with '/'");
            require(paths.add(path), field + "path: Duplicate value");
        }
        require(
                paths.isEmpty() || enabled.asBoolean(false),
                "anonymous.conditions: enabled should be set to true when conditions are defined");
        return new AnonymousAccess(enabled.asBoolean(false), paths);
    }

    public boolean allows(String path) {
        return enabled && (paths.isEmpty() || paths.contains(path));
    }
}
