package dev.kaptan.api.engine.endpoints.flowcontrol;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.JsonNode;

/** The subject of a FlowSchema rule. The name {@code *} matches all. */
sealed interface FlowSubject {

    boolean matches(User user);

    record UserSubject(String name) implements FlowSubject {
        @Override
        public boolean matches(User user) {
            return name.equals("*") || name.equals(user.name());
        }
    }

    record GroupSubject(String name) implements FlowSubject {
        @Override
        public boolean matches(User user) {
            return name.equals("*") || user.groups().contains(name);
        }
    }

    /** All service accounts of a namespace. */
    record NamespaceServiceAccounts(String prefix) implements FlowSubject {
        @Override
        public boolean matches(User user) {
            return user.name().startsWith(prefix);
        }
    }

    /** A subject of an unknown kind, which matches no user. */
    record UnknownSubject() implements FlowSubject {
        @Override
        public boolean matches(User user) {
            return false;
        }
    }

    static FlowSubject of(JsonNode subject) {
        return switch (Json.text(subject, "kind")) {
            case "User" -> new UserSubject(Json.text(subject, "user", "name"));
            case "Group" -> new GroupSubject(Json.text(subject, "group", "name"));
            case "ServiceAccount" -> account(subject.path("serviceAccount"));
            default -> new UnknownSubject();
        };
    }

    private static FlowSubject account(JsonNode account) {
        String prefix = "system:serviceaccount:" + Json.text(account, "namespace") + ":";
        String name = Json.text(account, "name");
        return name.equals("*")
                ? new NamespaceServiceAccounts(prefix)
                : new UserSubject(prefix + name);
    }
}
