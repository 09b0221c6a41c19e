package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CisBenchmarkFinding.Result;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Security checks for Pods, such as for privileged containers and host access. Namespaces with the
 * Pod Security level {@code privileged} are exempt.
 */
final class PodChecks {

    private static final String ENFORCE = "pod-security.kubernetes.io/enforce";

    private static final String ADVICE =
            "change %s, or label its namespace " + ENFORCE + "=privileged";

    private PodChecks() {}

    static List<SecurityCheck> all() {
        return List.of(
                new SecurityCheck(
                        "5.2.1",
                        "namespaces with Pods enforce a Pod Security level",
                        Result.WARN,
                        "kubectl label namespace %s " + ENFORCE + "=baseline",
                        PodChecks::withoutLevel),
                check("5.2.2", "no container is privileged", PodChecks::isPrivileged),
                check(
                        "5.2.3",
                        "no Pod uses the host PID namespace",
                        pod -> isTrue(pod.getSpec().getHostPID())),
                check(
                        "5.2.4",
                        "no Pod uses the host IPC namespace",
                        pod -> isTrue(pod.getSpec().getHostIPC())),
                check(
                        "5.2.5",
                        "no Pod uses the host network",
                        pod -> isTrue(pod.getSpec().getHostNetwork())),
                check("5.2.12", "no Pod uses hostPath volumes", PodChecks::usesHostPath),
                check("5.2.13", "no Pod uses host ports", PodChecks::usesHostPorts),
                new SecurityCheck(
                        "5.3.2",
                        "namespaces with Pods have a NetworkPolicy",
                        Result.WARN,
                        "add a NetworkPolicy for the Pods in %s",
                        PodChecks::withoutPolicy));
    }

    private static SecurityCheck check(String number, String title, Predicate<Pod> violates) {
        return new SecurityCheck(
                number,
                title,
                Result.FAIL,
                ADVICE,
                checkInput -> {
                    Set<String> desired =
                            checkInput.objects().namespaces().stream()
                                    .filter(each -> level(each).equals("privileged"))
                                    .map(each -> each.getMetadata().getName())
                                    .collect(Collectors.toSet());
                    return checkInput.objects().pods().stream()
                            .filter(pod -> !desired.contains(pod.getMetadata().getNamespace()))
                            .filter(violates)
                            .map(pod ->
                                    pod.getMetadata().getNamespace()
                                            + "/"
                                            + pod.getMetadata().getName())
                            .toList();
                });
    }

    private static boolean isTrue(Boolean value) {
        return Boolean.TRUE.equals(value);
    }

    private static Stream<Container> containers(Pod pod) {
        return Stream.concat(
                pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream());
    }

    private static boolean isPrivileged(Pod pod) {
        return containers(pod)
                .anyMatch(each ->
                        each.getSecurityContext() != null
                                && isTrue(each.getSecurityContext().getPrivileged()));
    }

    private static boolean usesHostPath(Pod pod) {
        return pod.getSpec().getVolumes().stream().anyMatch(each -> each.getHostPath() != null);
    }

    private static boolean usesHostPorts(Pod pod) {
        return !isTrue(pod.getSpec().getHostNetwork())
                && containers(pod)
                        .flatMap(each -> each.getPorts().stream())
                        .anyMatch(port -> port.getHostPort() != null && port.getHostPort() > 0);
    }

    private static String level(Namespace namespace) {
        Map<String, String> labels = namespace.getMetadata().getLabels();
        return labels == null ? "" : labels.getOrDefault(ENFORCE, "");
    }

    private static Stream<Namespace> namespacesWithPods(CheckInput checkInput) {
        Set<String> names =
                checkInput.objects().pods().stream()
                        .map(pod -> pod.getMetadata().getNamespace())
                        .collect(Collectors.toSet());
        return checkInput.objects().namespaces().stream()
                .filter(each -> names.contains(each.getMetadata().getName()));
    }

    private static List<String> withoutLevel(CheckInput checkInput) {
        return namespacesWithPods(checkInput)
                .filter(each -> level(each).isEmpty())
                .map(each -> each.getMetadata().getName())
                .toList();
    }

    private static List<String> withoutPolicy(CheckInput checkInput) {
        Set<String> covered =
                checkInput.objects().networkPolicies().stream()
                        .map(each -> each.getMetadata().getNamespace())
                        .collect(Collectors.toSet());
        return namespacesWithPods(checkInput)
                .map(each -> each.getMetadata().getName())
                .filter(name -> !covered.contains(name))
                .toList();
    }
}
