package dev.kaptan.benchmarks.kubernetes;

import java.util.Set;

/** Namespaces with different parts of admission and authorization at work. */
enum AdmissionScenario {
    NOTHING("nothing", Set.of()),
    ROLES("1,000 roles and 2,000 bindings", Set.of(AdmissionFeature.ROLES)),
    SECURITY("PodSecurity", Set.of(AdmissionFeature.SECURITY)),
    QUOTA("a quota", Set.of(AdmissionFeature.QUOTA)),
    POLICIES("ten policies", Set.of(AdmissionFeature.POLICIES)),
    ALL("all of it", Set.of(AdmissionFeature.values()));

    enum AdmissionFeature {
        ROLES,
        SECURITY,
        QUOTA,
        POLICIES
    }

    private static final int POLICY_COUNT = 10;
    private static final String GROUP = "/apis/admissionregistration.k8s.io/v1/";

    private final String title;
    private final Set<AdmissionFeature> parts;

    AdmissionScenario(String title, Set<AdmissionFeature> parts) {
        this.title = title;
        this.parts = parts;
    }

    String title() {
        return title;
    }

    /** Without this a request is made in the name of an administrator, whom no role holds back. */
    boolean asksRoles() {
        return parts.contains(AdmissionFeature.ROLES);
    }

    String namespace() {
        return "benchmark-guards-" + ordinal();
    }

    /** Prepares the namespace, which is there. */
    void prepare(RawApiClient api, BenchmarkNamespace workspace) {
        String label = parts.contains(AdmissionFeature.POLICIES) ? "yes" : "no";
        String level = parts.contains(AdmissionFeature.SECURITY) ? "baseline" : "privileged";
        api.patch(
                "/api/v1/namespaces/" + namespace(),
                RawApiClient.MERGE_PATCH,
                """
                {"metadata":{"labels":{"benchmark-policies":"%s","pod-security.kubernetes.io/enforce":"%s"}}}\
                """
                        .formatted(label, level));
        if (parts.contains(AdmissionFeature.QUOTA)) {
            api.ignoringRepetition(() ->
                    api.post(
                            workspace.core("resourcequotas"),
                            """
                            {"metadata":{"name":"q"},"spec":{"hard":{"pods":"1000000","requests.cpu":"1000000"}}}\
                            """));
        }
        if (asksRoles()) {
            api.ignoringRepetition(() ->
                    api.post(
                            "/apis/rbac.authorization.k8s.io/v1/namespaces/"
                                    + namespace()
                                    + "/rolebindings",
                            """
                            {"metadata":{"name":"b"},"subjects":[{"kind":"User","name":"benchmark"}],
                             "roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"edit"}}\
                            """));
        }
    }

    /** Policies for the namespaces that want them. */
    static void createPolicies(RawApiClient api) {
        for (int i = 0; i < POLICY_COUNT; i++) {
            String policy =
                    """
                    {"metadata":{"name":"benchmark-%1$d"},"spec":{"matchConstraints":{"resourceRules":[{
                      "apiGroups":[""],"apiVersions":["v1"],"operations":["CREATE","UPDATE"],"resources":["pods"]}]},
                     "validations":[{"expression":"object.spec.containers.all(c, !has(c.securityContext) || !has(c.securityContext.privileged) || !c.securityContext.privileged)"},
                      {"expression":"!has(object.metadata.labels) || !('forbidden-%1$d' in object.metadata.labels)"}]}}\
                    """
                            .formatted(i);
            String binding =
                    """
                    {"metadata":{"name":"benchmark-%1$d"},"spec":{"policyName":"benchmark-%1$d","validationActions":["Deny"],
                     "matchResources":{"namespaceSelector":{"matchLabels":{"benchmark-policies":"yes"}}}}}\
                    """
                            .formatted(i);
            api.ignoringRepetition(() -> api.post(GROUP + "validatingadmissionpolicies", policy));
            api.ignoringRepetition(
                    () -> api.post(GROUP + "validatingadmissionpolicybindings", binding));
        }
    }

    static void removePolicies(RawApiClient api) {
        for (int i = 0; i < POLICY_COUNT; i++) {
            String name = "/benchmark-" + i;
            api.ignoringRepetition(
                    () -> api.delete(GROUP + "validatingadmissionpolicybindings" + name));
            api.ignoringRepetition(() -> api.delete(GROUP + "validatingadmissionpolicies" + name));
        }
    }
}
