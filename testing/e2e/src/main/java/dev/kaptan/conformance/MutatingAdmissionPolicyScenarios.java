package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for MutatingAdmissionPolicies that change Deployments in one namespace. */
final class MutatingAdmissionPolicyScenarios {

    private static final String PREFIX =
            "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should mutate a"
                    + " Deployment";
    private static final String API = "/apis/admissionregistration.k8s.io/v1/mutatingadmission";

    private MutatingAdmissionPolicyScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        PREFIX + " [Conformance]",
                        cluster ->
                                mutates(
                                        cluster,
                                        """
                                        {patchType: ApplyConfiguration, applyConfiguration: {
                                          expression: 'Object{spec: Object.spec{replicas: 5}}'}}
                                        """,
                                        "/spec/replicas",
                                        "5")),
                new ConformanceScenario(
                        PREFIX + " with annotations [Conformance]",
                        cluster ->
                                mutates(
                                        cluster,
                                        """
                                        {patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add",
                                          path: "/metadata/annotations/changed", value: "yes"}]'}}
                                        """,
                                        "/metadata/annotations/changed",
                                        "yes")));
    }

    private static void mutates(
            ClusterFixture cluster, String mutation, String path, String expected)
            throws InterruptedException {
        String name = cluster.unique("changes");
        try {
            cluster.create(
                    API + "policies",
                    """
                    {metadata: {name: %s}, spec: {reinvocationPolicy: Never, failurePolicy: Fail,
                      matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1],
                        operations: [CREATE], resources: [deployments]}]}, mutations: [%s]}}
                    """
                            .formatted(name, mutation));
            cluster.create(
                    API + "policybindings",
                    """
                    {metadata: {name: %1$s}, spec: {policyName: %1$s, matchResources: {
                      namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %2$s}}}}}
                    """
                            .formatted(name, cluster.namespace()));
            ClusterFixture.await(
                    "the policy changes " + path,
                    () -> create(cluster).at(path).asString(""),
                    expected::equals);
        } finally {
            cluster.delete(API + "policybindings/" + name);
            cluster.delete(API + "policies/" + name);
        }
    }

    /** Creates a Deployment with a dry run, so that callers can repeat the request. */
    private static JsonNode create(ClusterFixture cluster) {
        return cluster.create(
                cluster.of("apps/v1", "deployments") + "?dryRun=All",
                """
                {metadata: {name: test, annotations: {a: b}}, spec: {replicas: 1,
                  selector: {matchLabels: {app: a}}, template: %s}}
                """
                        .formatted(PodFixtures.template("a")));
    }
}
