package dev.kaptan.api.engine.admission.podsecurity;

import static java.util.stream.Collectors.joining;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Evaluates Pods, workload templates and Namespace labels, like upstream's {@code
 * pod-security-admission}.
 */
public final class PodSecurityEvaluator {

    private final PodSecurityConfig config;

    public PodSecurityEvaluator(PodSecurityConfig config) {
        this.config = config;
    }

    /** Subresources that cannot change what a Pod runs. */
    private static final Set<String> IGNORED_SUBRESOURCES =
            Set.of(
                    "attach",
                    "binding",
                    "eviction",
                    "exec",
                    "log",
                    "portforward",
                    "proxy",
                    "status");

    /**
     * Returns whether a Pod update must be evaluated, because it changes an image or adds a
     * container.
     */
    public static boolean isSignificantUpdate(String subresource, JsonNode pod, JsonNode old) {
        return !IGNORED_SUBRESOURCES.contains(subresource)
                && !images(pod.path("spec")).equals(images(old.path("spec")));
    }

    private static List<List<String>> images(JsonNode spec) {
        return Stream.of("containers", "initContainers", "ephemeralContainers")
                .map(list ->
                        Json.objectsAt(spec, list).stream()
                                .map(container -> Json.text(container, "image"))
                                .toList())
                .toList();
    }

    /**
     * Evaluates a Pod creation or {@linkplain #isSignificantUpdate significant update}.
     *
     * @param labels the Namespace's labels; may be absent
     */
    public PodSecurityVerdict pod(String namespace, JsonNode labels, String user, JsonNode pod) {
        return decide(namespace, labels, user, pod, true);
    }

    /**
     * Evaluates a workload's Pod template. The workload itself is never rejected, only its Pods.
     *
     * @param labels the Namespace's labels; may be absent
     * @param template the Pod template, with {@code metadata} and {@code spec}
     */
    public PodSecurityVerdict workload(
            String namespace, JsonNode labels, String user, JsonNode template) {
        return decide(namespace, labels, user, template, false);
    }

    private PodSecurityVerdict decide(
            String namespace, JsonNode labels, String user, JsonNode pod, boolean enforced) {
        if (config.exemptNamespaces().contains(namespace)) {
            return PodSecurityVerdict.annotated("exempt", "namespace");
        }
        if (config.exemptUsers().contains(user)) {
            return PodSecurityVerdict.annotated("exempt", "user");
        }
        PodSecurityLabels read = PodSecurityLabels.read(labels, config.defaults());
        NamespacePolicy policy = read.policy();
        if (read.errors().isEmpty() && policy.privileged()) {
            return enforced
                    ? PodSecurityVerdict.annotated("enforce-policy", "privileged:latest")
                    : PodSecurityVerdict.ALLOWED;
        }
        return isRuntimeExempt(pod)
                ? PodSecurityVerdict.annotated("exempt", "runtimeClass")
                : evaluate(read, pod, enforced);
    }

    private boolean isRuntimeExempt(JsonNode pod) {
        return config.exemptRuntimeClasses()
                .contains(pod.path("spec").path("runtimeClassName").asString(""));
    }

    private static PodSecurityVerdict evaluate(
            PodSecurityLabels read, JsonNode pod, boolean enforced) {
        NamespacePolicy policy = read.policy();
        var annotations = new LinkedHashMap<String, String>();
        if (!read.errors().isEmpty()) {
            annotations.put("error", "Failed to parse policy: " + read.errorText());
        }
        String rejection = "";
        if (enforced) {
            annotations.put("enforce-policy", policy.enforce().toString());
            rejection = violated("violates", policy.enforce(), pod);
        }
        String audited = violated("would violate", policy.audit(), pod);
        if (!audited.isEmpty()) {
            annotations.put("audit-violations", audited);
        }
        String warning = rejection.isEmpty() ? violated("would violate", policy.warn(), pod) : "";
        return PodSecurityVerdict.of(
                rejection, warning.isEmpty() ? List.of() : List.of(warning), annotations);
    }

    /**
     * Returns a message such as {@code violates PodSecurity "baseline:latest": ...}, or an empty
     * string if there are no violations.
     */
    private static String violated(String verb, LevelVersion level, JsonNode pod) {
        List<PodSecurityViolation> violations = PodSecurityStandards.violations(level, pod);
        return violations.isEmpty()
                ? ""
                : "%s PodSecurity \"%s\": %s"
                        .formatted(
                                verb,
                                level,
                                violations.stream()
                                        .map(PodSecurityViolation::toString)
                                        .collect(joining(", ")));
    }

    /**
     * Evaluates a Namespace creation or update. Existing Pods are unaffected by a new level, but
     * the client is warned about those that violate it.
     *
     * @param labels the new labels; may be absent
     * @param oldLabels null for a new Namespace
     * @param pods supplies the Namespace's Pods; called only if the level becomes stricter
     */
    public PodSecurityVerdict namespace(
            String name,
            JsonNode labels,
            @Nullable JsonNode oldLabels,
            Supplier<List<ObjectNode>> pods) {
        PodSecurityLabels read = PodSecurityLabels.read(labels, config.defaults());
        if (oldLabels == null) {
            return read.errors().isEmpty()
                    ? PodSecurityVerdict.allowed(exemption(name, labels, read))
                    : PodSecurityVerdict.invalid(read.errors());
        }
        PodSecurityLabels before = PodSecurityLabels.read(oldLabels, config.defaults());
        if (!read.errors().isEmpty() && !read.errors().equals(before.errors())) {
            return PodSecurityVerdict.invalid(read.errors());
        }
        LevelVersion level = read.policy().enforce();
        LevelVersion old = before.policy().enforce();
        boolean relaxed =
                level.version().equals(old.version()) && level.level().compareTo(old.level()) <= 0;
        if (level.privileged() || relaxed) {
            return PodSecurityVerdict.ALLOWED;
        }
        return PodSecurityVerdict.allowed(
                config.exemptNamespaces().contains(name)
                        ? exemption(name, labels, read)
                        : ExistingPodsCheck.warnings(name, level, checked(pods.get())));
    }

    private List<ObjectNode> checked(List<ObjectNode> pods) {
        return pods.stream().filter(pod -> !isRuntimeExempt(pod)).toList();
    }

    private List<String> exemption(String name, JsonNode labels, PodSecurityLabels read) {
        boolean insignificantUpdate =
                !config.exemptNamespaces().contains(name)
                        || read.policy().privileged()
                        || read.policy().equals(config.defaults());
        return insignificantUpdate
                ? List.of()
                : List.of(
                        "namespace \"%s\" is exempt from Pod Security, and the policy (%s) will be ignored"
                                .formatted(name, read.shown(labels)));
    }
}
