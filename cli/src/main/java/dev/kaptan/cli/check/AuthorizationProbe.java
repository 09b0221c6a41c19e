package dev.kaptan.cli.check;

import dev.kaptan.api.model.json.Json;

import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Asks the API server what it would allow, and what its admission would do. */
record AuthorizationProbe(KubernetesClient client) {

    private static final String NOBODY = "kaptan:nobody";
    private static final String NODE = "system:node:kaptan-none";
    private static final String AUTHENTICATED = "system:authenticated";

    private static final String POD =
            "{apiVersion: v1, kind: Pod, metadata: {name: kaptan-check}, spec: {containers: [{name:"
                    + " c, image: none}]}}";
    private static final String IN_NO_NAMESPACE =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: kaptan-none}}";
    private static final String OTHER_NODE =
            "{apiVersion: v1, kind: Node, metadata: {name: kaptan-other}}";

    /** What a user without any role may do. */
    List<String> lax() {
        var allowed = new ArrayList<String>();
        for (String resource : List.of("secrets", "pods", "nodes")) {
            for (String verb : List.of("get", "delete")) {
                if (allows(NOBODY, List.of(AUTHENTICATED), verb, "", resource, "")) {
                    allowed.add(verb + " " + resource);
                }
            }
        }
        return allowed;
    }

    /** Every user may ask about himself by a role that all clusters have. */
    boolean rolesDecide() {
        return allows(
                NOBODY,
                List.of(AUTHENTICATED),
                "create",
                "authorization.k8s.io",
                "selfsubjectaccessreviews",
                "");
    }

    /** A node may read its own Node, which no role says, and no Secrets that it does not need. */
    boolean nodesAreKnown() {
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
        var asked =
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
                        .withResourceAttributes(asked)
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

    boolean admitsWith(String plugin) {
        return switch (plugin) {
            case "ServiceAccount" -> takesPart(plugin, "", POD);
            case "NamespaceLifecycle" -> takesPart(plugin, "", IN_NO_NAMESPACE);
            default -> takesPart(plugin, "&user=" + NODE + "&group=system:nodes", OTHER_NODE);
        };
    }

    private boolean takesPart(String plugin, String who, String manifest) {
        String answer = client.raw("/kaptan/why?verb=create&output=json" + who, "POST", manifest);
        return Json.parse(answer.getBytes(StandardCharsets.UTF_8))
                .at("/admission/steps")
                .valueStream()
                .anyMatch(step -> Json.text(step, "plugin").equals(plugin));
    }
}
