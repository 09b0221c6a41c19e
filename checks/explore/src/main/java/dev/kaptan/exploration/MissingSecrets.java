package dev.kaptan.exploration;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.property.FirstRun;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.state.ObjectState;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes up the Secrets that a sample names, and that its operator or its Pods have not found. */
final class MissingSecrets {
    private static final Pattern REFERENCE =
            Pattern.compile("(?i).*(secret|credentials?)(key)?(name|ref)?");
    private static final Pattern KEY = Pattern.compile("key|.*Key");
    private static final Pattern NOT_FOUND =
            Pattern.compile("(?i)not ?found|not exist|missing|n't find|not find");

    /** The keys of the type {@code kubernetes.io/basic-auth}. */
    private static final List<String> USUAL_KEYS = List.of("username", "password");

    private MissingSecrets() {}

    /** Returns Secrets with each key that a sample or a Pod names. The values mean nothing. */
    static List<ObjectNode> of(List<Manifest> samples, FirstRun first) {
        var objects = first.run().state().all().map(ObjectState::object).toList();
        var complaints =
                Stream.concat(
                                first.run().trace().diagnostics().lines(),
                                objects.stream()
                                        .flatMap(each ->
                                                each
                                                        .path("status")
                                                        .findValuesAsString("message")
                                                        .stream()))
                        .filter(NOT_FOUND.asPredicate())
                        .filter(line -> line.toLowerCase(Locale.ROOT).contains("secret"))
                        .toList();
        var inCluster = objects.stream().flatMap(each -> references(each.path("spec"))).toList();
        var secrets = new LinkedHashMap<List<String>, ObjectNode>();
        for (var sample : samples) {
            for (var reference : references(sample.object().path("spec")).toList()) {
                var name = reference.name();
                var own = Json.text(reference.fields(), "namespace");
                var namespace = own.isEmpty() ? sample.namespace() : own;
                if (!namespace.isEmpty() && isNamed(name, complaints)) {
                    var data =
                            Json.ensureObject(
                                    secrets.computeIfAbsent(
                                            List.of(namespace, name),
                                            id -> secret(namespace, name)),
                                    "stringData");
                    Stream.concat(
                                    USUAL_KEYS.stream(),
                                    Stream.concat(Stream.of(reference), inCluster.stream())
                                            .filter(each -> each.name().equals(name))
                                            .flatMap(Reference::keys))
                            .forEach(key -> data.put(key, "placeholder"));
                }
            }
        }
        return List.copyOf(secrets.values());
    }

    private static boolean isNamed(String name, List<String> lines) {
        return lines.stream()
                .anyMatch(
                        Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w-])")
                                .asPredicate());
    }

    /**
     * @param fields the object that has the name, and perhaps keys and a namespace beside it
     */
    private record Reference(String name, JsonNode fields) {
        Stream<String> keys() {
            return Stream.concat(Stream.of(fields), fields.path("items").valueStream())
                    .flatMap(JsonNode::propertyStream)
                    .filter(each ->
                            KEY.matcher(each.getKey()).matches() && each.getValue().isString())
                    .map(each -> each.getValue().asString())
                    .filter(key -> key.matches("[\\w.-]+"));
        }
    }

    private static Stream<Reference> references(JsonNode node) {
        var own =
                node.propertyStream()
                        .filter(each -> REFERENCE.matcher(each.getKey()).matches())
                        .map(each ->
                                each.getValue().isString()
                                        ? new Reference(each.getValue().asString(), node)
                                        : new Reference(
                                                Json.text(each.getValue(), "name"),
                                                each.getValue()))
                        .filter(each -> each.name().matches("[a-z0-9]([a-z0-9.-]*[a-z0-9])?"));
        return Stream.concat(own, node.valueStream().flatMap(MissingSecrets::references));
    }

    private static ObjectNode secret(String namespace, String name) {
        var secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", name).put("namespace", namespace);
        return secret;
    }
}
