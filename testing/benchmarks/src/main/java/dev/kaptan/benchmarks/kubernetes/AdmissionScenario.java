package dev.kaptan.benchmarks.kubernetes;

import java.util.Set;

/** The benchmark namespaces, each with different admission and authorization features enabled. */
enum AdmissionScenario {
    NOTHING("nothing", Set.of()),
    ROLES("1,000 roles and 2,000 bindings", Set.of(AdmissionFeature.ROLES)),
    SECURITY("PodSecurity", Set.of(AdmissionFeature.SECURITY)),
    QUOTA("a quota", Set.of(AdmissionFeature.QUOTA)),
    POLICIES("ten policies", Set.of(AdmissionFeature.POLICIES)),
    ALL("all features", Set.of(AdmissionFeature.values()));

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

    /**
     * Returns whether requests are authorized by RBAC. If not, they are sent as an administrator.
     */
    boolean usesRbac() {
        return parts.contains(AdmissionFeature.ROLES);
    }

    String namespace() {
        return "benchmark-guards-" + ordinal();
    }

    /** Configures the scenario's namespace, which must already exist. */
    void prepare(RawApiClient api, BenchmarkNamespace benchmarkNamespace) {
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
            api.ignoringNotFoundOrConflict(() ->
                    api.post(
                            benchmarkNamespace.core("resourcequotas"),
                            """
                            {"metadata":{"name":"q"},"spec":{"hard":{"pods":"1000000","requests.cpu":"1000000"}}}\
                            """));
        }
        if (usesRbac()) {
            api.ignoringNotFoundOrConflict(() ->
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

    /** Creates the admission policies, which apply only to namespaces that opt in with a label. */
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
            api.ignoringNotFoundOrConflict(
                    () -> api.post(GROUP + "validatingadmissionpolicies", policy));
            api.ignoringNotFoundOrConflict(
                    () -> api.post(GROUP + "validatingadmissionpolicybindings", binding));
        }
    }

    static void removePolicies(RawApiClient api) {
        for (int i = 0; i < POLICY_COUNT; i++) {
            String name = "/benchmark-" + i;
            api.ignoringNotFoundOrConflict(
                    () -> api.delete(GROUP + "validatingadmissionpolicybindings" + name));
            api.ignoringNotFoundOrConflict(
                    () -> api.delete(GROUP + "validatingadmissionpolicies" + name));
        }
    }
}
