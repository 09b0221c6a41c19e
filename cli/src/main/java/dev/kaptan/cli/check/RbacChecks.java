package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CisBenchmarkFinding.Result;
import dev.kaptan.cli.permissions.ResolvedBinding;
import dev.kaptan.plugin.authorization.RequestInfo;

import io.fabric8.kubernetes.api.model.rbac.Subject;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Checks for excessive RBAC permissions. Built-in roles and bindings are ignored. */
final class RbacChecks {

    private static final String REVIEW_ADVICE = "remove the bindings that are not needed: %s";

    /** Groups that users belong to automatically. */
    private static final Set<String> BROAD_GROUPS =
            Set.of("system:authenticated", "system:unauthenticated", "system:serviceaccounts");

    /**
     * The controller manager's user. Broad permissions for it suggest that the controllers do not
     * use their own ServiceAccounts.
     */
    private static final String CONTROLLER_MANAGER_USER = "system:kube-controller-manager";

    private RbacChecks() {}

    static List<SecurityCheck> all() {
        return List.of(
                new SecurityCheck(
                        "1.3.3",
                        "controllers use their own service accounts",
                        Result.FAIL,
                        "remove the user " + CONTROLLER_MANAGER_USER + " from %s",
                        RbacChecks::controllerManagerBindings),
                new SecurityCheck(
                        "5.1.1",
                        "use of the cluster-admin role is limited",
                        Result.WARN,
                        REVIEW_ADVICE,
                        checkInput ->
                                bindingNames(
                                        checkInput,
                                        resolvedBinding ->
                                                resolvedBinding.role().equals("cluster-admin"))),
                new SecurityCheck(
                        "5.1.2",
                        "no role allows all users to read Secrets",
                        Result.FAIL,
                        REVIEW_ADVICE,
                        checkInput ->
                                grantedToBroadGroups(
                                        checkInput, resourceRequest("get", "", "secrets", ""))),
                new SecurityCheck(
                        "5.1.3",
                        "roles do not use wildcards",
                        Result.WARN,
                        "list verbs and resources instead of * in %s",
                        checkInput -> checkInput.objects().rbacSnapshot().wildcardRoles()),
                new SecurityCheck(
                        "5.1.4",
                        "no role allows all users to create Pods",
                        Result.FAIL,
                        REVIEW_ADVICE,
                        checkInput ->
                                grantedToBroadGroups(
                                        checkInput, resourceRequest("create", "", "pods", ""))),
                new SecurityCheck(
                        "5.1.5",
                        "default service accounts have no roles",
                        Result.FAIL,
                        "give the Pods that need permissions their own service account instead of"
                                + " %s",
                        checkInput ->
                                bindingNames(
                                        checkInput,
                                        resolvedBinding ->
                                                resolvedBinding.subjects().stream()
                                                        .anyMatch(
                                                                RbacChecks
                                                                        ::isDefaultServiceAccount))),
                allowing(
                        "5.1.8",
                        "use of impersonate, bind and escalate is limited",
                        resourceRequest("impersonate", "", "users", ""),
                        resourceRequest("bind", "rbac.authorization.k8s.io", "clusterroles", ""),
                        resourceRequest(
                                "escalate", "rbac.authorization.k8s.io", "clusterroles", "")),
                allowing(
                        "5.1.10",
                        "access to the proxy subresource of nodes is limited",
                        resourceRequest("get", "", "nodes", "proxy"),
                        resourceRequest("create", "", "nodes", "proxy")),
                allowing(
                        "5.1.11",
                        "access to certificate approval is limited",
                        resourceRequest(
                                "update",
                                "certificates.k8s.io",
                                "certificatesigningrequests",
                                "approval")),
                allowing(
                        "5.1.12",
                        "access to admission webhook configurations is limited",
                        resourceRequest(
                                "create",
                                "admissionregistration.k8s.io",
                                "mutatingwebhookconfigurations",
                                "")));
    }

    private static List<String> controllerManagerBindings(CheckInput checkInput) {
        var request = resourceRequest("create", "", "pods", "");
        return checkInput.objects().rbacSnapshot().all().stream()
                .filter(resolvedBinding ->
                        resolvedBinding.appliesTo(CONTROLLER_MANAGER_USER, List.of())
                                && resolvedBinding.allows(request))
                .map(ResolvedBinding::name)
                .toList();
    }

    /**
     * Creates a check that reports the bindings that allow any of the requests. Bindings to
     * cluster-admin are reported by another check.
     */
    private static SecurityCheck allowing(String number, String title, RequestInfo... requests) {
        return new SecurityCheck(
                number,
                title,
                Result.WARN,
                REVIEW_ADVICE,
                checkInput ->
                        bindingNames(
                                checkInput,
                                resolvedBinding ->
                                        !resolvedBinding.role().equals("cluster-admin")
                                                && List.of(requests).stream()
                                                        .anyMatch(resolvedBinding::allows)));
    }

    private static RequestInfo resourceRequest(
            String verb, String group, String plural, String part) {
        return new RequestInfo(true, verb, "", group, "*", "", plural, part, "");
    }

    private static List<String> grantedToBroadGroups(CheckInput checkInput, RequestInfo request) {
        return bindingNames(
                checkInput,
                resolvedBinding ->
                        resolvedBinding.subjects().stream().anyMatch(RbacChecks::isBroadGroup)
                                && resolvedBinding.allows(request));
    }

    private static boolean isBroadGroup(Subject subject) {
        return subject.getKind().equals("Group") && BROAD_GROUPS.contains(subject.getName());
    }

    private static boolean isDefaultServiceAccount(Subject subject) {
        return subject.getKind().equals("ServiceAccount") && subject.getName().equals("default");
    }

    /** Returns the names of the matching user-created bindings. */
    private static List<String> bindingNames(
            CheckInput checkInput, Predicate<ResolvedBinding> filter) {
        return checkInput.objects().rbacSnapshot().all().stream()
                .filter(resolvedBinding ->
                        !resolvedBinding.builtIn() && filter.test(resolvedBinding))
                .map(ResolvedBinding::name)
                .toList();
    }
}
