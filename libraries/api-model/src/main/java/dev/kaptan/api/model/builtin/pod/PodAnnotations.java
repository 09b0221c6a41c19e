package dev.kaptan.api.model.builtin.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.PathValidation;
import dev.kaptan.api.model.schema.EmbeddedJson;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.GoStrings;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.JsonNodeType;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Validates the annotations that have a meaning on Pods, and converts the deprecated AppArmor ones
 * to fields.
 */
final class PodAnnotations {
    static final String MIRROR = "kubernetes.io/config.mirror";

    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";
    private static final String TOLERATIONS = "scheduler.alpha.kubernetes.io/tolerations";
    private static final String POD_SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";
    private static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";
    private static final String LOCALHOST = "localhost/";
    private static final Map<String, String> INEFFECTIVE =
            Map.of(
                    "scheduler.alpha.kubernetes.io/critical-pod",
                            "non-functional in v1.16+; use the \"priorityClassName\" field instead",
                    "security.alpha.kubernetes.io/sysctls",
                            "non-functional in v1.11+; use the \"sysctls\" field instead",
                    "security.alpha.kubernetes.io/unsafe-sysctls",
                            "non-functional in v1.11+; use the \"sysctls\" field instead");

    private PodAnnotations() {}

    static void validate(Field annotations, Field spec) {
        for (String key : annotations.keys()) {
            Field value = annotations.key(key);
            if (key.equals(MIRROR)) {
                value.invalidIf(
                        spec.get("nodeName").isEmpty(),
                        "must set spec.nodeName if mirror pod annotation is set");
            } else if (key.equals(DELETION_COST)) {
                value.invalidIf(
                        !value.text().matches("0|-\\d{1,10}|[1-9]\\d{0,9}")
                                || Long.parseLong(value.text())
                                        != (int) Long.parseLong(value.text()),
                        "must be a 32bit integer");
            } else if (key.equals(TOLERATIONS) && !value.isEmpty()) {
                var tolerations =
                        EmbeddedJson.parse(
                                value.text().getBytes(UTF_8),
                                JsonNodeType.ARRAY,
                                "[]core.Toleration",
                                error -> annotations.invalid(key, error));
                annotations
                        .get(key)
                        .with(tolerations)
                        .items()
                        .forEach(PodSchedulingValidation::validateToleration);
            } else if (key.equals(POD_SECCOMP) || key.startsWith(SECCOMP)) {
                validateSeccomp(annotations.get(key));
            } else if (key.startsWith(APP_ARMOR)) {
                value.with(StringNode.valueOf(key.substring(APP_ARMOR.length())))
                        .invalidIf(
                                Containers.of(spec).stream()
                                        .noneMatch(each -> key.equals(APP_ARMOR + name(each))),
                                "container not found");
                value.invalidIf(
                        !value.isEmpty()
                                && (profile(value.text()) == null || value.is("docker/default")),
                        "invalid AppArmor profile name: " + GoStrings.quote(value.text()));
            }
        }
    }

    private static void validateSeccomp(Field annotation) {
        String value = annotation.text();
        if (value.startsWith(LOCALHOST)) {
            annotation.check(value.substring(LOCALHOST.length()), PathValidation::descending);
        }
        annotation.invalidIf(profile(value) == null, "must be a valid seccomp profile");
    }

    /**
     * Returns the profile field that an annotation's value stands for, or null if it is malformed.
     */
    private static @Nullable ObjectNode profile(String value) {
        return switch (value) {
            case "unconfined" -> Json.object().put("type", "Unconfined");
            case "runtime/default", "docker/default" -> Json.object().put("type", "RuntimeDefault");
            default ->
                    value.startsWith(LOCALHOST)
                            ? Json.object()
                                    .put("type", "Localhost")
                                    .put("localhostProfile", value.substring(LOCALHOST.length()))
                            : null;
        };
    }

    private static String name(Field container) {
        return container.get("name").text();
    }

    /** Requires each profile annotation to agree with the field that replaces it. */
    static void validateAgainstFields(Field annotations, Field spec) {
        if (annotations.isEmpty()) {
            return;
        }
        requireMatch(annotations.key(POD_SECCOMP), spec.get("securityContext", "seccompProfile"));
        for (Field container : Containers.of(spec)) {
            requireMatch(
                    annotations.key(SECCOMP + name(container)),
                    container.get("securityContext", "seccompProfile"));
            Field own = container.get("securityContext", "appArmorProfile");
            if (!Containers.isWindows(spec)) {
                requireMatch(
                        annotations.key(APP_ARMOR + name(container)),
                        own.isSet() ? own : appArmorProfile(spec).reportedAt(own));
            }
        }
    }

    private static Field appArmorProfile(Field owner) {
        return owner.get("securityContext", "appArmorProfile");
    }

    private static void requireMatch(Field annotation, Field field) {
        ObjectNode profile = profile(annotation.text());
        if (annotation.isSet() && field.isSet() && !field.value().equals(profile)) {
            boolean isSameType =
                    profile != null && field.get("type").is(Json.text(profile, "type"));
            field.get(isSameType ? "localhostProfile" : "type")
                    .forbidden(
                            "%s %s in annotation and field must match"
                                    .formatted(
                                            field.path().endsWith("seccompProfile")
                                                    ? "seccomp"
                                                    : "apparmor",
                                            isSameType ? "profile" : "type"));
        }
    }

    /**
     * Nodes act on the mirror and AppArmor annotations, so they cannot be added, changed or
     * removed.
     */
    static void validateUpdate(Field annotations, Field old) {
        Stream.concat(annotations.keys().stream(), old.keys().stream())
                .distinct()
                .filter(key ->
                        (key.equals(MIRROR) || key.startsWith(APP_ARMOR))
                                && annotations.key(key).differsFrom(old.key(key)))
                .forEach(key ->
                        annotations
                                .key(key)
                                .forbidden(
                                        (old.key(key).isSet()
                                                        ? "may not remove or update "
                                                        : "may not add ")
                                                + (key.equals(MIRROR)
                                                        ? "mirror pod annotation"
                                                        : "AppArmor annotations")));
    }

    /**
     * Copies each AppArmor annotation of a new Pod to its container, unless that has a profile or
     * inherits the same one.
     */
    static void copyAppArmorProfiles(Field pod) {
        Field spec = pod.get("spec");
        for (Field container :
                Containers.isWindows(spec) ? List.<Field>of() : Containers.of(spec)) {
            ObjectNode profile =
                    profile(
                            pod.get("metadata", "annotations")
                                    .key(APP_ARMOR + name(container))
                                    .text());
            if (profile != null
                    && !appArmorProfile(container).isSet()
                    && !profile.equals(appArmorProfile(spec).value())) {
                Json.ensureObject((ObjectNode) container.value(), "securityContext")
                        .set("appArmorProfile", profile);
            }
        }
    }

    /**
     * @param isPod false for a template; a Pod gets its {@link #appArmorWarnings} before the
     *     annotations are converted
     */
    static List<String> warnings(Field pod, boolean isPod) {
        Field annotations = pod.get("metadata", "annotations");
        Field spec = pod.get("spec");
        var warnings = new ArrayList<String>();
        annotations.keys().stream()
                .filter(INEFFECTIVE::containsKey)
                .forEach(key ->
                        warnings.add(
                                annotations.key(key).warning(INEFFECTIVE.getOrDefault(key, ""))));
        warnOfSeccomp(annotations.key(POD_SECCOMP), spec, warnings);
        for (Field container : Containers.of(spec)) {
            warnOfSeccomp(annotations.key(SECCOMP + name(container)), container, warnings);
            if (!isPod) {
                warnOfAppArmor(pod, container, warnings);
            }
        }
        return warnings;
    }

    static List<String> appArmorWarnings(Field pod) {
        var warnings = new ArrayList<String>();
        if (!Containers.isWindows(pod.get("spec"))) {
            Containers.of(pod.get("spec")).forEach(each -> warnOfAppArmor(pod, each, warnings));
        }
        return warnings;
    }

    private static void warnOfAppArmor(Field pod, Field container, List<String> warnings) {
        Field annotation = pod.get("metadata", "annotations").key(APP_ARMOR + name(container));
        if (annotation.isSet()
                && !appArmorProfile(container).isSet()
                && !appArmorProfile(pod.get("spec")).value().equals(profile(annotation.text()))) {
            warnings.add(
                    annotation.warning(
                            "deprecated since v1.30; use the \"appArmorProfile\" field instead"));
        }
    }

    private static void warnOfSeccomp(Field annotation, Field owner, List<String> warnings) {
        if (annotation.isSet() && !owner.get("securityContext", "seccompProfile").isSet()) {
            warnings.add(
                    annotation.warning(
                            "non-functional in v1.27+; use the \"seccompProfile\" field instead"));
        }
    }
}
