package dev.kaptan.api.engine.flow;

import dev.kaptan.api.engine.auth.User;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

/** Whom a rule of a FlowSchema is about; the name {@code *} means all. */
sealed interface FlowSubject {

    boolean is(User user);

    record Named(String name) implements FlowSubject {
        @Override
        public boolean is(User user) {
            return name.equals("*") || name.equals(user.name());
        }
    }

    record Group(String name) implements FlowSubject {
        @Override
        public boolean is(User user) {
            return name.equals("*") || user.groups().contains(name);
        }
    }

    /** All service accounts of a namespace. */
    record AccountsOf(String prefix) implements FlowSubject {
        @Override
        public boolean is(User user) {
            return user.name().startsWith(prefix);
        }
    }

    /** A subject of an unknown kind is nobody. */
    record Nobody() implements FlowSubject {
        @Override
        public boolean is(User user) {
            return false;
        }
    }

    static FlowSubject of(JsonNode subject) {
        return switch (Json.text(subject, "kind")) {
            case "User" -> new Named(Json.text(subject, "user", "name"));
            case "Group" -> new Group(Json.text(subject, "group", "name"));
            case "ServiceAccount" -> account(subject.path("serviceAccount"));
            default -> new Nobody();
        };
    }

    private static FlowSubject account(JsonNode account) {
        String prefix = "system:serviceaccount:" + Json.text(account, "namespace") + ":";
        String name = Json.text(account, "name");
        return name.equals("*") ? new AccountsOf(prefix) : new Named(prefix + name);
    }
}
