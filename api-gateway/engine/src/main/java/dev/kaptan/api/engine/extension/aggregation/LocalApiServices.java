package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Builds the APIServices for locally served group versions, which tools list to discover APIs. */
public final class LocalApiServices {

    static final String MANAGED = "kube-aggregator.kubernetes.io/automanaged";

    /** The {@link #MANAGED} label value for APIServices that are added and removed with CRDs. */
    static final String WHILE_SERVED = "true";

    private static final String GROUP = "apiregistration.k8s.io";

    /** Upstream's group priorities. */
    private static final Map<String, Integer> GROUP_PRIORITIES =
            Map.ofEntries(
                    Map.entry("", 18_000),
                    Map.entry("apps", 17_800),
                    Map.entry("events.k8s.io", 17_750),
                    Map.entry("authentication.k8s.io", 17_700),
                    Map.entry("authorization.k8s.io", 17_600),
                    Map.entry("autoscaling", 17_500),
                    Map.entry("batch", 17_400),
                    Map.entry("certificates.k8s.io", 17_300),
                    Map.entry("networking.k8s.io", 17_200),
                    Map.entry("policy", 17_100),
                    Map.entry("rbac.authorization.k8s.io", 17_000),
                    Map.entry("storage.k8s.io", 16_800),
                    Map.entry("admissionregistration.k8s.io", 16_700),
                    Map.entry("apiextensions.k8s.io", 16_700),
                    Map.entry("scheduling.k8s.io", 16_600),
                    Map.entry("coordination.k8s.io", 16_500),
                    Map.entry("node.k8s.io", 16_300),
                    Map.entry("discovery.k8s.io", 16_200),
                    Map.entry("resource.k8s.io", 16_200),
                    Map.entry("flowcontrol.apiserver.k8s.io", 16_100));

    private static final Map<String, Integer> VERSION_PRIORITIES =
            Map.of(
                    "v1.",
                    1,
                    "v2.autoscaling",
                    30,
                    "v1.resource.k8s.io",
                    21,
                    "v1beta1.admissionregistration.k8s.io",
                    12,
                    "v1beta1.certificates.k8s.io",
                    9,
                    "v1beta1.networking.k8s.io",
                    9,
                    "v1beta1.resource.k8s.io",
                    9,
                    "v1beta1.storage.k8s.io",
                    9,
                    "v1.flowcontrol.apiserver.k8s.io",
                    21);

    private static final int DEFAULT_VERSION_PRIORITY = 15;
    private static final int CRD_GROUP_PRIORITY = 1_000;
    private static final int CRD_VERSION_PRIORITY = 100;

    private LocalApiServices() {}

    /** Returns the APIServices of built-in groups, which are created at startup. */
    public static List<ObjectNode> ofBuiltIn(Kinds kinds) {
        return kinds.groups().stream()
                .filter(group -> !group.equals(GROUP))
                .flatMap(group ->
                        kinds.versions(group).stream()
                                .filter(version ->
                                        kinds.resources(group, version).stream()
                                                .anyMatch(Kind::isTyped))
                                .map(version ->
                                        apiService(
                                                group,
                                                version,
                                                GROUP_PRIORITIES.getOrDefault(
                                                        group, CRD_GROUP_PRIORITY),
                                                VERSION_PRIORITIES.getOrDefault(
                                                        version + "." + group,
                                                        DEFAULT_VERSION_PRIORITY),
                                                "onstart")))
                .toList();
    }

    /** Returns the APIServices of CustomResourceDefinitions. */
    static List<ObjectNode> ofCustom(Kinds kinds) {
        return kinds.groups().stream()
                .flatMap(group ->
                        kinds.versions(group).stream()
                                .filter(version -> isCustom(kinds.resources(group, version)))
                                .map(version ->
                                        apiService(
                                                group,
                                                version,
                                                CRD_GROUP_PRIORITY,
                                                CRD_VERSION_PRIORITY,
                                                WHILE_SERVED)))
                .toList();
    }

    /**
     * Returns whether a group version's resources come from CRDs. This excludes the metrics API,
     * which stores nothing and whose APIService is registered by metrics-server.
     */
    private static boolean isCustom(List<Kind> resources) {
        return resources.stream().noneMatch(kind -> kind.isTyped() || kind.storagePath().isEmpty());
    }

    private static ObjectNode apiService(
            String group, String version, int groupPriority, int versionPriority, String managed) {
        ObjectNode apiService = Json.object();
        apiService.put("apiVersion", GROUP + "/v1").put("kind", "APIService");
        apiService
                .putObject("metadata")
                .put("name", version + "." + group)
                .putObject("labels")
                .put(MANAGED, managed);
        ObjectNode spec = apiService.putObject("spec");
        if (!group.isEmpty()) {
            spec.put("group", group);
        }
        spec.put("groupPriorityMinimum", groupPriority)
                .put("version", version)
                .put("versionPriority", versionPriority);
        return apiService;
    }
}
