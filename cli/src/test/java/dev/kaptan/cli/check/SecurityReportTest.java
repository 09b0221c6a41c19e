package dev.kaptan.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.check.CisBenchmarkFinding.Result;
import dev.kaptan.cli.permissions.RbacSnapshot;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.testing.SharedRsaKeys;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tests that each check passes on a secure cluster and detects the misconfiguration that it is for.
 */
@ExtendWith(SharedRsaKeys.class)
class SecurityReportTest {

    /** Introduces one misconfiguration into a cluster. */
    private interface Misconfiguration {
        CheckInput applyTo(CheckInput sound) throws IOException;
    }

    /** Typical objects of a secure cluster. */
    private static final List<String> SECURE_OBJECTS =
            List.of(
                    role("cluster-admin", "*", "*", "*")
                            .replace(
                                    "{name",
                                    "{labels: {kubernetes.io/bootstrapping: rbac-defaults}, name"),
                    role("reader", "", "configmaps", "get"),
                    binding("readers", "reader", "User", "ann"),
                    "{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels:"
                            + " {pod-security.kubernetes.io/enforce: baseline}}}",
                    "{apiVersion: v1, kind: Namespace, metadata: {name: tools, labels:"
                            + " {pod-security.kubernetes.io/enforce: privileged}}}",
                    "{apiVersion: v1, kind: Namespace, metadata: {name: empty}}",
                    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p,"
                            + " namespace: shop}}",
                    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p,"
                            + " namespace: tools}}",
                    pod("shop", "containers: [{name: c, ports: [{containerPort: 80}]}]"),
                    pod(
                            "tools",
                            "hostNetwork: true, containers: [{name: c, securityContext:"
                                    + " {privileged: true}}]"));

    private static final Map<String, Misconfiguration> MISCONFIGURATIONS = misconfigurations();

    @TempDir static Path directory;
    private static Instant now;

    @BeforeAll
    static void makeKeys() throws IOException {
        now = Instant.now();
        new ClusterPki(directory, Clock.systemUTC())
                .ensure(
                        new CertificateSubjects(
                                "https://127.0.0.1:1",
                                "https://127.0.0.1:1",
                                List.of("127.0.0.1"),
                                "10.96.0.1",
                                List.of(
                                        new CertificateSubjects.Node(
                                                "node-1", List.of("127.0.0.1")))));
        Files.createDirectory(directory.resolve("state"));
    }

    @BeforeEach
    void close() throws IOException {
        try (var all = Files.walk(directory)) {
            for (Path file : all.toList()) {
                mode(file, Files.isDirectory(file) ? "rwx------" : "rw-------");
            }
        }
    }

    private static void mode(Path file, String mode) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private static CheckInput secure() {
        return evidence(Map.of(), SECURE_OBJECTS);
    }

    private static CheckInput evidence(
            Map<String, List<String>> responses, List<String> manifests) {
        List<HasMetadata> objects = new ArrayList<>();
        manifests.forEach(each -> objects.add(Serialization.unmarshal("---\n" + each)));
        return new CheckInput(
                directory, FileChecks.owner(directory), now, responses, objects(objects));
    }

    private static ClusterObjects objects(List<HasMetadata> all) {
        return new ClusterObjects(
                new RbacSnapshot(
                        of(all, ClusterRole.class),
                        of(all, Role.class),
                        of(all, ClusterRoleBinding.class),
                        of(all, RoleBinding.class)),
                of(all, Namespace.class),
                of(all, Pod.class),
                of(all, NetworkPolicy.class));
    }

    private static <T> List<T> of(List<HasMetadata> all, Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static String role(String name, String group, String resource, String verb) {
        return """
        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: %s},
         rules: [{apiGroups: ["%s"], resources: ["%s"], verbs: ["%s"]}]}
        """
                .formatted(name, group, resource, verb);
    }

    private static String binding(String name, String role, String kind, String subject) {
        return """
        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: %s},
         roleRef: {kind: ClusterRole, name: %s}, subjects: [{kind: %s, name: "%s"}]}
        """
                .formatted(name, role, kind, subject);
    }

    private static String pod(String namespace, String spec) {
        return "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: %s}, spec: {%s}}"
                .formatted(namespace, spec);
    }

    private static Map<String, Misconfiguration> misconfigurations() {
        var errors = new TreeMap<String, Misconfiguration>();
        errors.put(
                "1.1.11",
                sound -> {
                    mode(directory, "rwxr-xr-x");
                    return open("state", "rwxr-x---");
                });
        for (String number : List.of("1.1.12", "1.1.19")) {
            errors.put(
                    number,
                    sound ->
                            new CheckInput(
                                    directory,
                                    "somebody else",
                                    now,
                                    sound.probeViolations(),
                                    sound.objects()));
        }
        errors.put("1.1.13", sound -> open("kubeconfig", "rw-r-----"));
        errors.put("1.1.15", sound -> open("scheduler.conf", "rw----r--"));
        errors.put("1.1.17", sound -> open("controller-manager.conf", "rw-rw----"));
        errors.put("1.1.20", sound -> open("pki/apiserver.crt", "rw-rw-r--"));
        errors.put("1.1.21", sound -> open("pki/etcd/ca.key", "rw-r--r--"));
        errors.put("4.1.5", sound -> open("kubelet-node-1.conf", "rw-r--r--"));
        errors.put("2.7", SecurityReportTest::withSharedAuthority);
        errors.put(
                "4.2.10",
                sound ->
                        new CheckInput(
                                directory,
                                sound.owner(),
                                now.plus(Duration.ofDays(340)),
                                sound.probeViolations(),
                                sound.objects()));
        for (String number :
                List.of(
                        "1.2.1", "1.2.6", "1.2.7", "1.2.8", "1.2.12", "1.2.13", "1.2.14", "1.2.16",
                        "1.2.27", "1.2.28", "1.2.29", "1.3.7", "2.2", "4.2.1", "4.2.2")) {
            errors.put(number, sound -> evidence(Map.of(number, List.of("it")), SECURE_OBJECTS));
        }
        errors.put(
                "1.3.3",
                with(
                        role("pods", "", "pods", "create"),
                        binding("b", "pods", "User", "system:kube-controller-manager")));
        errors.put("5.1.1", with(binding("b", "cluster-admin", "User", "ann")));
        errors.put(
                "5.1.2",
                with(
                        role("r", "", "secrets", "get"),
                        binding("b", "r", "Group", "system:authenticated")));
        errors.put("5.1.3", with(role("r", "apps", "*", "get")));
        errors.put(
                "5.1.4",
                with(
                        role("r", "", "pods", "create"),
                        binding("b", "r", "Group", "system:serviceaccounts")));
        errors.put("5.1.5", with(binding("b", "reader", "ServiceAccount", "default")));
        errors.put("5.1.8", allowing("rbac.authorization.k8s.io", "clusterroles", "bind"));
        errors.put("5.1.10", allowing("", "nodes/proxy", "get"));
        errors.put(
                "5.1.11",
                allowing("certificates.k8s.io", "certificatesigningrequests/approval", "update"));
        errors.put(
                "5.1.12",
                allowing(
                        "admissionregistration.k8s.io", "mutatingwebhookconfigurations", "create"));
        errors.put("5.2.1", with(pod("empty", "containers: [{name: c}]")));
        errors.put(
                "5.2.2",
                with(
                        pod(
                                "shop",
                                "containers: [{name: c}], initContainers: [{name: i,"
                                        + " securityContext: {privileged: true}}]")));
        errors.put("5.2.3", with(pod("shop", "hostPID: true, containers: [{name: c}]")));
        errors.put("5.2.4", with(pod("shop", "hostIPC: true, containers: [{name: c}]")));
        errors.put("5.2.5", with(pod("shop", "hostNetwork: true, containers: [{name: c}]")));
        errors.put(
                "5.2.12",
                with(
                        pod(
                                "shop",
                                "containers: [{name: c}], volumes: [{name: v, hostPath: {path:"
                                        + " /}}]")));
        errors.put(
                "5.2.13",
                with(
                        pod(
                                "shop",
                                "containers: [{name: c, ports: [{containerPort: 80, hostPort:"
                                        + " 80}]}]")));
        errors.put("5.3.2", with(pod("empty", "containers: [{name: c}]")));
        return errors;
    }

    private static CheckInput open(String file, String mode) throws IOException {
        mode(directory.resolve(file), mode);
        return secure();
    }

    private static CheckInput withSharedAuthority(CheckInput sound) throws IOException {
        Path copy = Files.createDirectories(directory.resolve("shared/pki/etcd"));
        Files.copy(directory.resolve("pki/ca.crt"), copy.resolve("ca.crt"));
        Files.copy(directory.resolve("pki/ca.crt"), copy.resolveSibling("ca.crt"));
        return new CheckInput(
                directory.resolve("shared"), sound.owner(), now, Map.of(), sound.objects());
    }

    private static Misconfiguration with(String... manifests) {
        return sound ->
                evidence(
                        Map.of(),
                        Stream.concat(SECURE_OBJECTS.stream(), Stream.of(manifests)).toList());
    }

    private static Misconfiguration allowing(String group, String resource, String verb) {
        return with(role("r", group, resource, verb), binding("b", "r", "User", "ann"));
    }

    @Test
    void aSecureClusterPassesEveryCheck() {
        var report = SecurityReport.of(secure());

        assertThat(report.findings()).allMatch(each -> each.result() == Result.PASS);
        assertThat(report.findings())
                .extracting(CisBenchmarkFinding::number)
                .doesNotHaveDuplicates()
                .startsWith("1.1.11")
                .endsWith("5.3.2");
        assertThat(report.passed()).isTrue();
    }

    static Set<String> numbers() {
        return MISCONFIGURATIONS.keySet();
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void detectsItsMisconfiguration(String number) throws IOException {
        var report = SecurityReport.of(MISCONFIGURATIONS.get(number).applyTo(secure()));

        var finding =
                report.findings().stream()
                        .filter(each -> each.number().equals(number))
                        .findFirst()
                        .orElseThrow();
        assertThat(finding.result()).isNotEqualTo(Result.PASS);
        assertThat(finding.advice()).isNotEmpty().doesNotContain("%s");
        assertThat(report.passed()).isEqualTo(finding.result() == Result.WARN);
    }

    @Test
    void everyCheckHasATestedMisconfiguration() {
        assertThat(SecurityReport.checks().map(SecurityCheck::number))
                .containsExactlyInAnyOrderElementsOf(MISCONFIGURATIONS.keySet());
    }

    /** A malformed Node must not prevent the other nodes from being checked. */
    @Test
    void probesOnlyRealNodes() {
        String ready =
                """
                ---
                {apiVersion: v1, kind: Node, metadata: {name: n}, status: {
                  conditions: [{type: Ready, status: "True"}], addresses: [{type: InternalIP, address: 10.0.0.1}],
                  daemonEndpoints: {kubeletEndpoint: {Port: 10250}}}}
                """;
        var nodes = new ArrayList<Node>();
        for (String text :
                List.of(
                        "---\n{apiVersion: v1, kind: Node, metadata: {name: bare}}",
                        ready.replace("daemonEndpoints", "other"),
                        ready.replace("InternalIP", "Hostname"),
                        ready.replace("\"True\"", "Unknown"),
                        ready)) {
            nodes.add(Serialization.unmarshal(text));
        }

        assertThat(AgentEndpoint.of(nodes))
                .containsExactly(new AgentEndpoint("n", URI.create("https://10.0.0.1:10250")));
    }

    /** A server is outdated if it continues the handshake, and not if it rejects it. */
    @Test
    void detectsServersThatAcceptOutdatedTls() throws Exception {
        assertThat(outdated(new byte[] {0x16, 3, 2, 0, 0})).isTrue();
        assertThat(outdated(new byte[] {0x15, 3, 1, 0, 2, 2, 70})).isFalse();
        assertThat(outdated(new byte[0])).isFalse();
    }

    private static boolean outdated(byte[] response) throws Exception {
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var answering =
                    Thread.ofVirtual()
                            .start(() -> {
                                try {
                                    while (true) {
                                        try (var client = server.accept()) {
                                            client.getInputStream().read(new byte[512]);
                                            client.getOutputStream().write(response);
                                        }
                                    }
                                } catch (IOException closed) {
                                    // the test is over
                                }
                            });
            boolean takes =
                    OutdatedTlsProbe.acceptsOutdatedTls(
                            (InetSocketAddress) server.getLocalSocketAddress());
            server.close();
            answering.join();
            return takes;
        }
    }
}
