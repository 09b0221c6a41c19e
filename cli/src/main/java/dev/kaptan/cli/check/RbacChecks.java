package dev.kaptan.cli.check;

import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.cli.check.CheckFinding.Result;
import dev.kaptan.cli.permissions.ResolvedBinding;

import io.fabric8.kubernetes.api.model.rbac.Subject;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Who has more rights than anybody needs. What every cluster has from its start is left out. */
final class RbacChecks {

    private static final String REVIEW = "remove what nobody needs: %s";

    /** Groups of users that nobody has chosen one by one. */
    private static final Set<String> EVERYBODY =
            Set.of("system:authenticated", "system:unauthenticated", "system:serviceaccounts");

    /** Whoever runs all controllers as this user has to give it their rights. */
    private static final String CONTROLLERS = "system:kube-controller-manager";

    private RbacChecks() {}

    static List<SecurityCheck> all() {
        return List.of(
                new SecurityCheck(
                        "1.3.3",
                        "controllers act as accounts of their own",
                        Result.FAIL,
                        "take the user " + CONTROLLERS + " out of %s",
                        RbacChecks::ofAllControllers),
                new SecurityCheck(
                        "5.1.1",
                        "few have the role cluster-admin",
                        Result.WARN,
                        REVIEW,
                        evidence -> names(evidence, grant -> grant.role().equals("cluster-admin"))),
                new SecurityCheck(
                        "5.1.2",
                        "no role lets everybody read Secrets",
                        Result.FAIL,
                        REVIEW,
                        evidence -> toEverybody(evidence, asked("get", "", "secrets", ""))),
                new SecurityCheck(
                        "5.1.3",
                        "roles name what they allow",
                        Result.WARN,
                        "name verbs and resources instead of * in %s",
                        evidence -> evidence.objects().grants().unbounded()),
                new SecurityCheck(
                        "5.1.4",
                        "no role lets everybody create Pods",
                        Result.FAIL,
                        REVIEW,
                        evidence -> toEverybody(evidence, asked("create", "", "pods", ""))),
                new SecurityCheck(
                        "5.1.5",
                        "default service accounts have no roles",
                        Result.FAIL,
                        "give the Pods that need it a service account of their own instead of %s",
                        evidence ->
                                names(
                                        evidence,
                                        grant ->
                                                grant.subjects().stream()
                                                        .anyMatch(RbacChecks::isDefault))),
                allowing(
                        "5.1.8",
                        "few may act as others or hand on rights they lack",
                        asked("impersonate", "", "users", ""),
                        asked("bind", "rbac.authorization.k8s.io", "clusterroles", ""),
                        asked("escalate", "rbac.authorization.k8s.io", "clusterroles", "")),
                allowing(
                        "5.1.10",
                        "few reach the agents of nodes",
                        asked("get", "", "nodes", "proxy"),
                        asked("create", "", "nodes", "proxy")),
                allowing(
                        "5.1.11",
                        "few approve certificates",
                        asked(
                                "update",
                                "certificates.k8s.io",
                                "certificatesigningrequests",
                                "approval")),
                allowing(
                        "5.1.12",
                        "few may change webhooks of admission",
                        asked(
                                "create",
                                "admissionregistration.k8s.io",
                                "mutatingwebhookconfigurations",
                                "")));
    }

    private static List<String> ofAllControllers(CheckInput evidence) {
        var request = asked("create", "", "pods", "");
        return evidence.objects().grants().all().stream()
                .filter(grant -> grant.isOf(CONTROLLERS, List.of()) && grant.allows(request))
                .map(ResolvedBinding::name)
                .toList();
    }

    /** Administrators, whom another check names, may do all of it. */
    private static SecurityCheck allowing(String number, String title, RequestInfo... requests) {
        return new SecurityCheck(
                number,
                title,
                Result.WARN,
                REVIEW,
                evidence ->
                        names(
                                evidence,
                                grant ->
                                        !grant.role().equals("cluster-admin")
                                                && List.of(requests).stream()
                                                        .anyMatch(grant::allows)));
    }

    private static RequestInfo asked(String verb, String group, String plural, String part) {
        return new RequestInfo(true, verb, "", group, "*", "", plural, part, "");
    }

    private static List<String> toEverybody(CheckInput evidence, RequestInfo request) {
        return names(
                evidence,
                grant ->
                        grant.subjects().stream().anyMatch(RbacChecks::isEverybody)
                                && grant.allows(request));
    }

    private static boolean isEverybody(Subject subject) {
        return subject.getKind().equals("Group") && EVERYBODY.contains(subject.getName());
    }

    private static boolean isDefault(Subject subject) {
        return subject.getKind().equals("ServiceAccount") && subject.getName().equals("default");
    }

    /** The bindings that people made. */
    private static List<String> names(CheckInput evidence, Predicate<ResolvedBinding> wanted) {
        return evidence.objects().grants().all().stream()
                .filter(grant -> !grant.builtIn() && wanted.test(grant))
                .map(ResolvedBinding::name)
                .toList();
    }
}
