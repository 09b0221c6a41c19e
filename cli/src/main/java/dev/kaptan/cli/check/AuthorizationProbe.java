package dev.kaptan.cli.check;

import dev.kaptan.api.model.json.Json;

import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Queries the API server for what it would authorize and which admission plugins would run. */
record AuthorizationProbe(KubernetesClient client) {

    private static final String USER_WITHOUT_ROLES = "kaptan:nobody";
    private static final String NODE = "system:node:kaptan-none";
    private static final String AUTHENTICATED = "system:authenticated";

    private static final String POD =
            "{apiVersion: v1, kind: Pod, metadata: {name: kaptan-check}, spec: {containers: [{name:"
                    + " c, image: none}]}}";
    private static final String IN_NO_NAMESPACE =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: kaptan-none}}";
    private static final String OTHER_NODE =
            "{apiVersion: v1, kind: Node, metadata: {name: kaptan-other}}";

    /** Returns the sensitive requests that a user without any role is allowed to make. */
    List<String> allowedWithoutRoles() {
        var allowed = new ArrayList<String>();
        for (String resource : List.of("secrets", "pods", "nodes")) {
            for (String verb : List.of("get", "delete")) {
                if (allows(USER_WITHOUT_ROLES, List.of(AUTHENTICATED), verb, "", resource, "")) {
                    allowed.add(verb + " " + resource);
                }
            }
        }
        return allowed;
    }

    /**
     * Detects RBAC by checking that any user may create a SelfSubjectAccessReview, as a default
     * role allows.
     */
    boolean isRbacEnabled() {
        return allows(
                USER_WITHOUT_ROLES,
                List.of(AUTHENTICATED),
                "create",
                "authorization.k8s.io",
                "selfsubjectaccessreviews",
                "");
    }

    /**
     * Detects the Node authorizer by checking that a node may get its own Node but not list
     * Secrets.
     */
    boolean isNodeAuthorizerEnabled() {
        var groups = List.of("system:nodes", AUTHENTICATED);
        return allows(NODE, groups, "get", "", "nodes", "kaptan-none")
                && !allows(NODE, groups, "list", "", "secrets", "");
    }

    private boolean allows(
            String user,
            List<String> groups,
            String verb,
            String group,
            String resource,
            String name) {
        var requested =
                new ResourceAttributesBuilder()
                        .withVerb(verb)
                        .withGroup(group)
                        .withResource(resource)
                        .withName(name)
                        .build();
        var review =
                new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser(user)
                        .withGroups(groups)
                        .withResourceAttributes(requested)
                        .endSpec()
                        .build();
        return Boolean.TRUE.equals(
                client.authorization()
                        .v1()
                        .subjectAccessReview()
                        .create(review)
                        .getStatus()
                        .getAllowed());
    }

    boolean isAdmissionPluginEnabled(String plugin) {
        return switch (plugin) {
            case "ServiceAccount" -> pluginRuns(plugin, "", POD);
            case "NamespaceLifecycle" -> pluginRuns(plugin, "", IN_NO_NAMESPACE);
            default -> pluginRuns(plugin, "&user=" + NODE + "&group=system:nodes", OTHER_NODE);
        };
    }

    private boolean pluginRuns(String plugin, String who, String manifest) {
        String response = client.raw("/kaptan/why?verb=create&output=json" + who, "POST", manifest);
        return Json.parse(response.getBytes(StandardCharsets.UTF_8))
                .at("/admission/steps")
                .valueStream()
                .anyMatch(step -> Json.text(step, "plugin").equals(plugin));
    }
}
