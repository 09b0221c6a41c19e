package dev.kaptan.conformance;

import java.util.List;
import java.util.stream.Stream;

/** Conformance tests for container users, privileges and sysctls. */
final class SecurityContextScenarios {

    private static final String PREFIX = "[sig-node] Security Context ";
    private static final String SYSCTLS =
            "[sig-node] Sysctls [LinuxOnly] [NodeConformance] should ";
    private static final String WRITE =
            "(echo text > /file) 2>/dev/null && cat /file || echo refused";
    private static final String USER = "securityContext: {runAsUser: 1001, runAsGroup: 2002},";

    private SecurityContextScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return Stream.of(
                        container(
                                PREFIX + "When creating a container with runAsUser",
                                "runAsUser: 65534",
                                "id -u",
                                "65534"),
                        container(
                                PREFIX + "When creating a pod with privileged",
                                "privileged: false",
                                "hostname other 2>/dev/null || echo refused",
                                "refused"),
                        container(
                                PREFIX + "When creating a pod with readOnlyRootFilesystem",
                                "readOnlyRootFilesystem: false",
                                WRITE,
                                "text"),
                        container(
                                "Kubelet when scheduling a read only busybox",
                                "readOnlyRootFilesystem: true",
                                WRITE,
                                "refused"),
                        container(
                                PREFIX + "when creating containers with AllowPrivilegeEscalation",
                                "runAsUser: 1000, allowPrivilegeEscalation: false",
                                "id -u; grep -o \"NoNewPrivs.*1\" /proc/self/status | tr -d"
                                        + " \"\\t\"",
                                "1000\nNoNewPrivs:1"),
                        ConformanceScenario.of(
                                PREFIX + "should support container.SecurityContext.RunAsUser",
                                cluster ->
                                        expectOutput(
                                                cluster, "", USER, "id -u; id -g", "1001\n2002")),
                        ConformanceScenario.of(
                                PREFIX + "should support pod.Spec.SecurityContext.RunAsUser",
                                cluster ->
                                        expectOutput(
                                                cluster, USER, "", "id -u; id -g", "1001\n2002")),
                        ConformanceScenario.of(
                                SYSCTLS + "support sysctls",
                                cluster ->
                                        expectOutput(
                                                cluster,
                                                "securityContext: {sysctls: [{name:"
                                                        + " kernel.shm_rmid_forced, value: '1'}]},",
                                                "",
                                                "cat /proc/sys/kernel/shm_rmid_forced",
                                                "1")),
                        ConformanceScenario.of(
                                SYSCTLS + "reject invalid sysctls",
                                SecurityContextScenarios::invalid))
                .map(ConformanceScenario::isolated)
                .toList();
    }

    private static ConformanceScenario container(
            String nameFragment, String context, String command, String expected) {
        String fields = "securityContext: {%s},".formatted(context);
        return ConformanceScenario.of(
                nameFragment, cluster -> expectOutput(cluster, "", fields, command, expected));
    }

    private static void expectOutput(
            ClusterFixture cluster,
            String podFields,
            String containerFields,
            String command,
            String expected)
            throws InterruptedException {
        String output = ShortLivedPods.of(cluster, podFields, containerFields, command);
        Expect.same(expected, output.strip(), "the output of " + command);
    }

    private static void invalid(ClusterFixture cluster) {
        String message =
                cluster.send(
                                "POST",
                                cluster.core("pods"),
                                "application/yaml",
                                ClusterFixture.JSON,
                                """
                                {metadata: {name: pod}, spec: {securityContext: {sysctls: [
                                   {name: foo-, value: bar}, {name: kernel.shmmax, value: '100000000'},
                                   {name: safe-and-unsafe, value: '100000000'}, {name: bar.., value: '42'}]},
                                 containers: [{name: main, image: 'nginx:1.27'}]}}
                                """)
                        .rejected(422);
        ShortLivedPods.contains(message, "\"foo-\"", "\"bar..\"");
        Expect.that(!message.contains("kernel.shmmax"), "no fault in a sound name", message);
    }
}
