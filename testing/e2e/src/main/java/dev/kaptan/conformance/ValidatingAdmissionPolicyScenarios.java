package dev.kaptan.conformance;

import java.util.List;

/** Conformance tests for ValidatingAdmissionPolicies that reject Deployments in one namespace. */
final class ValidatingAdmissionPolicyScenarios {

    private static final String PREFIX =
            "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should ";
    private static final String API = "/apis/admissionregistration.k8s.io/v1/";

    private ValidatingAdmissionPolicyScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        PREFIX + "validate against a Deployment [Conformance]",
                        cluster ->
                                rejectsSingleReplica(
                                        cluster,
                                        "\"validations\": [{\"expression\": \"object.spec.replicas"
                                                + " > 1\"}]")),
                new ConformanceScenario(
                        PREFIX + "allow expressions to refer variables. [Conformance]",
                        cluster ->
                                rejectsSingleReplica(
                                        cluster,
                                        """
                                        "variables": [{"name": "count", "expression": "object.spec.replicas"},
                                          {"name": "many", "expression": "variables.count > 1"}],
                                        "validations": [{"expression": "variables.many"}]
                                        """)));
    }

    private static void rejectsSingleReplica(ClusterFixture cluster, String rules)
            throws InterruptedException {
        String name = cluster.unique("replicas");
        String policy = API + "validatingadmissionpolicies";
        String binding = API + "validatingadmissionpolicybindings";
        try {
            cluster.post(
                            policy,
                            """
                            {"metadata": {"name": "%s"}, "spec": {"matchConstraints": {"resourceRules": [
                              {"apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["CREATE"],
                               "resources": ["deployments"]}]}, %s}}
                            """
                                    .formatted(name, rules))
                    .ok();
            cluster.post(
                            binding,
                            """
                            {"metadata": {"name": "%1$s"}, "spec": {"policyName": "%1$s",
                              "validationActions": ["Deny"], "matchResources": {"namespaceSelector":
                                {"matchLabels": {"kubernetes.io/metadata.name": "%2$s"}}}}}
                            """
                                    .formatted(name, cluster.namespace()))
                    .ok();
            ClusterFixture.await("a refusal", () -> create(cluster, 1).code() == 422);
            create(cluster, 2).ok();
        } finally {
            cluster.delete(binding + "/" + name);
            cluster.delete(policy + "/" + name);
        }
    }

    /** Creates a Deployment as a dry run, so that no Pods start before the policy takes effect. */
    private static ApiReply create(ClusterFixture cluster, int replicas) {
        return cluster.post(
                "/apis/apps/v1/namespaces/" + cluster.namespace() + "/deployments?dryRun=All",
                """
                {"metadata": {"name": "test"}, "spec": {"replicas": %d,
                  "selector": {"matchLabels": {"app": "a"}}, "template": {
                    "metadata": {"labels": {"app": "a"}},
                    "spec": {"containers": [{"name": "c", "image": "busybox:1.36"}]}}}}
                """
                        .formatted(replicas));
    }
}
