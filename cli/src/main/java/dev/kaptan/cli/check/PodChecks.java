package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CheckFinding.Result;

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
 * Pods that reach out of their containers. A Namespace that is labelled {@code privileged} says
 * that this is wanted there.
 */
final class PodChecks {

    private static final String ENFORCE = "pod-security.kubernetes.io/enforce";

    private static final String LESS =
            "change %s, or label its namespace " + ENFORCE + "=privileged";

    private PodChecks() {}

    static List<SecurityCheck> all() {
        return List.of(
                new SecurityCheck(
                        "5.2.1",
                        "namespaces with Pods have a security level",
                        Result.WARN,
                        "kubectl label namespace %s " + ENFORCE + "=baseline",
                        PodChecks::withoutLevel),
                check("5.2.2", "no container is privileged", PodChecks::isPrivileged),
                check(
                        "5.2.3",
                        "no Pod sees the processes of its node",
                        pod -> isTrue(pod.getSpec().getHostPID())),
                check(
                        "5.2.4",
                        "no Pod shares memory with its node",
                        pod -> isTrue(pod.getSpec().getHostIPC())),
                check(
                        "5.2.5",
                        "no Pod uses the network of its node",
                        pod -> isTrue(pod.getSpec().getHostNetwork())),
                check("5.2.12", "no Pod mounts files of its node", PodChecks::mountsHost),
                check("5.2.13", "no Pod takes ports of its node", PodChecks::takesPorts),
                new SecurityCheck(
                        "5.3.2",
                        "namespaces with Pods have a NetworkPolicy",
                        Result.WARN,
                        "say who may reach the Pods of %s",
                        PodChecks::withoutPolicy));
    }

    private static SecurityCheck check(String number, String title, Predicate<Pod> reachesOut) {
        return new SecurityCheck(
                number,
                title,
                Result.FAIL,
                LESS,
                evidence -> {
                    Set<String> wanted =
                            evidence.objects().namespaces().stream()
                                    .filter(each -> level(each).equals("privileged"))
                                    .map(each -> each.getMetadata().getName())
                                    .collect(Collectors.toSet());
                    return evidence.objects().pods().stream()
                            .filter(pod -> !wanted.contains(pod.getMetadata().getNamespace()))
                            .filter(reachesOut)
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

    private static boolean mountsHost(Pod pod) {
        return pod.getSpec().getVolumes().stream().anyMatch(each -> each.getHostPath() != null);
    }

    private static boolean takesPorts(Pod pod) {
        return !isTrue(pod.getSpec().getHostNetwork())
                && containers(pod)
                        .flatMap(each -> each.getPorts().stream())
                        .anyMatch(port -> port.getHostPort() != null && port.getHostPort() > 0);
    }

    private static String level(Namespace namespace) {
        Map<String, String> labels = namespace.getMetadata().getLabels();
        return labels == null ? "" : labels.getOrDefault(ENFORCE, "");
    }

    private static Stream<Namespace> used(CheckInput evidence) {
        Set<String> names =
                evidence.objects().pods().stream()
                        .map(pod -> pod.getMetadata().getNamespace())
                        .collect(Collectors.toSet());
        return evidence.objects().namespaces().stream()
                .filter(each -> names.contains(each.getMetadata().getName()));
    }

    private static List<String> withoutLevel(CheckInput evidence) {
        return used(evidence)
                .filter(each -> level(each).isEmpty())
                .map(each -> each.getMetadata().getName())
                .toList();
    }

    private static List<String> withoutPolicy(CheckInput evidence) {
        Set<String> covered =
                evidence.objects().networkPolicies().stream()
                        .map(each -> each.getMetadata().getNamespace())
                        .collect(Collectors.toSet());
        return used(evidence)
                .map(each -> each.getMetadata().getName())
                .filter(name -> !covered.contains(name))
                .toList();
    }
}
