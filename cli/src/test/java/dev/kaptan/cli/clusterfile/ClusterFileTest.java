package dev.kaptan.cli.clusterfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.docker.DockerLogins;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.RegistriesFile;
import dev.kaptan.standalone.platform.UserDirectories;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

class ClusterFileTest {
    private static final String KIND = "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n";
    private static final String K3D = "kind: Simple\napiVersion: k3d.io/v1alpha5\n";
    private static final String KAPTAN = "kind: Cluster\napiVersion: kaptan.dev/v1alpha1\n";

    @TempDir Path directory;

    private ClusterFile read(String text, Map<ClusterSetting, String> flags) throws IOException {
        var file =
                Files.writeString(
                        directory.resolve("c.yaml"), text.replace("DIR", directory.toString()));
        return ClusterFile.read(file, null, flags, Map.of("PORT", "8443"));
    }

    private List<String> flagsOf(String text) throws IOException {
        return read(text, Map.of()).settings().entrySet().stream()
                .filter(each -> !each.getValue().equals(ClusterConfig.NONE))
                .flatMap(each ->
                        each.getValue()
                                .lines()
                                .map(item ->
                                        each.getKey().key()
                                                + " "
                                                + item.replace(directory.toString(), "DIR")))
                .toList();
    }

    private List<String> problemsOf(String text) {
        var thrown = Assertions.catchIllegalArgumentException(() -> read(text, Map.of()));
        return thrown.getMessage()
                .lines()
                .skip(1)
                .map(line -> line.replaceFirst(".*c\\.yaml:", ""))
                .toList();
    }

    @Test
    void anOversizedFileIsRefusedByName() {
        assertThatThrownBy(() -> read(KAPTAN + "name: " + "x".repeat(5 << 20), Map.of()))
                .hasMessageEndingWith("c.yaml: is larger than the limit of 4 MiB");
    }

    @Test
    void aLabelKeepsItsText() throws IOException {
        assertThat(
                        flagsOf(
                                KIND
                                        + "nodes: [{role: control-plane, labels: {n: 1.10, gpu:"
                                        + " yes, rack: 010}}]"))
                .contains(
                        "node-label n=1.10@kind-control-plane",
                        "node-label gpu=yes@kind-control-plane",
                        "node-label rack=010@kind-control-plane");
    }

    @Test
    void readsKindsNodesPortsMountsAndPatches() throws IOException {
        Files.createFile(directory.resolve("audit.yaml"));
        var text =
                KIND
                        + """
                        name: dev
                        featureGates: {SidecarContainers: true, EphemeralContainers: true}
                        runtimeConfig: {api/alpha: "false"}
                        networking: {apiServerPort: 7443, podSubnet: 10.50.0.0/16}
                        containerdConfigPatches:
                        - |-
                          [plugins."io.containerd.grpc.v1.cri".registry.mirrors."localhost:5001"]
                            endpoint = ["http://kind-registry:5000"]
                          [plugins."io.containerd.grpc.v1.cri".registry.mirrors."registry.example"]
                            endpoint = ["http://mirror.example:5000"]
                        nodes:
                        - role: worker
                          labels: {zone: a}
                          extraPortMappings: [{containerPort: 53, hostPort: 5353, protocol: udp, listenAddress: 0.0.0.0}]
                          kubeadmConfigPatches:
                          - |
                            kind: JoinConfiguration
                            nodeRegistration:
                              kubeletExtraArgs: [{name: register-with-taints, value: "gpu=1:NoSchedule"}]
                          - |
                            kind: InitConfiguration
                            nodeRegistration: {kubeletExtraArgs: {node-labels: "ignored=as-in-kind"}}
                        - image: kindest/node:v1.35.1@sha256:00
                          extraMounts: [{hostPath: DIR, containerPath: /policies, readOnly: True}]
                          kubeadmConfigPatches:
                          - |
                            kind: InitConfiguration
                            nodeRegistration: {kubeletExtraArgs: {node-labels: "ingress-ready=true,b=c"}}
                          - |
                            kind: ClusterConfiguration
                            apiServer:
                              certSANs: [api.example]
                              extraArgs: {audit-policy-file: /etc/audit/audit.yaml, enable-admission-plugins: "A,B"}
                              extraVolumes: [{name: a, hostPath: /policies, mountPath: /etc/audit}]
                          - |
                            kind: KubeletConfiguration
                            serverTLSBootstrap: true
                            imageGCHighThresholdPercent: 99
                        - role: worker
                        """;
        assertThat(flagsOf(text))
                .containsExactlyInAnyOrder(
                        "port 7443",
                        "nodes 3",
                        "node-names dev-control-plane,dev-worker,dev-worker2",
                        "context kind-dev",
                        "kubernetes-version 1.35",
                        "pod-cidr 10.50.0.0/16",
                        "tls-san api.example",
                        "node-label zone=a@dev-worker",
                        "node-label ingress-ready=true@dev-control-plane",
                        "node-label b=c@dev-control-plane",
                        "node-taint gpu=1:NoSchedule@dev-worker",
                        "node-mount DIR:/policies:ro@dev-control-plane",
                        "publish 0.0.0.0:5353:53/udp@dev-worker",
                        "registry-mirror registry.example=http://mirror.example:5000",
                        "set kaptan.gateway.audit.policy-file=DIR/audit.yaml",
                        "set kaptan.gateway.enabled-admission-plugins=A,B",
                        "set kaptan.agent.node-pressure.image-gc-high-threshold-percent=99");
        var file = read(text, Map.of());
        assertThat(file.name()).isEqualTo("dev");
        assertThat(String.join("\n", file.notes()))
                .contains("mounts the host's " + directory, "opens port 5353 to other hosts");
    }

    @Test
    void aKindFileWithoutANameIsTheDefaultCluster() throws IOException {
        assertThat(read(KIND, Map.of()).name()).isNull();
        assertThat(flagsOf(KIND))
                .containsExactly("nodes 1", "node-names kind-control-plane", "context kind-kind");
    }

    @Test
    void aGateIsRefusedOnlyIfItChangesADefault() throws IOException {
        var gates =
                "featureGates: {EventedPLEG: %s, WatchListClient: %s, MixedProtocolLBService:"
                        + " %2$s}\n";

        assertThat(read(KIND + gates.formatted(false, true), Map.of()).notes())
                .singleElement()
                .asString()
                .endsWith("Kubernetes 1.37 has no gate MixedProtocolLBService");
        assertThat(problemsOf(KIND + gates.formatted(true, false)))
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("EventedPLEG", "always false"),
                        problem -> assertThat(problem).contains("WatchListClient", "always true"),
                        problem ->
                                assertThat(problem)
                                        .endsWith("cannot turn MixedProtocolLBService off"));
    }

    @Test
    void aGateHasTheDefaultOfTheFilesRelease() throws IOException {
        var file =
                KIND
                        + "nodes: [{image: 'kindest/node:v1.%d.0'}]\n"
                        + "featureGates: {NodeLogQuery: true}\n";

        assertThat(flagsOf(file.formatted(36))).contains("kubernetes-version 1.36");
        assertThat(problemsOf(file.formatted(35)))
                .singleElement()
                .asString()
                .endsWith("always false in Kaptan's 1.35");
    }

    @Test
    void aPeriodIsIgnoredOnlyIfItChangesNoResult() throws IOException {
        var patch =
                KIND
                        + "kubeadmConfigPatches: ['{kind: ClusterConfiguration, controllerManager:"
                        + " {extraArgs: {%s-sync-period: 5s}}}']\n";

        assertThat(read(patch.formatted("namespace"), Map.of()).notes()).hasSize(1);
        assertThat(problemsOf(patch.formatted("horizontal-pod-autoscaler")))
                .singleElement()
                .asString()
                .endsWith("Kaptan has no such setting");
    }

    @Test
    void whatKubeadmAndK3sWouldIgnoreIsNoted() throws IOException {
        var patch = KIND + "kubeadmConfigPatches: ['{kind: ClusterConfiguration, %s: {a: b}}']\n";
        var addOn = K3D + "options: {k3s: {extraArgs: [{arg: --disable=%s}]}}\n";

        assertThat(read(patch.formatted("schedulerExtraArgs"), Map.of()).notes())
                .singleElement()
                .asString()
                .endsWith("kubeadm has no such field");
        assertThat(problemsOf(patch.formatted("patches")))
                .singleElement()
                .asString()
                .endsWith("no such setting");
        assertThat(read(addOn.formatted("helm-controller"), Map.of()).notes())
                .singleElement()
                .asString()
                .endsWith("Kaptan has no helm-controller");
        assertThat(problemsOf(addOn.formatted("coredns")))
                .singleElement()
                .asString()
                .endsWith("always serves DNS");
    }

    @Test
    void aPortOnIpv6GetsItsIpv4Counterpart() throws IOException {
        var ports =
                "nodes: [{extraPortMappings: [{containerPort: 80, hostPort: 8080, listenAddress:"
                        + " '::'}, {containerPort: 81, hostPort: 8081, listenAddress: '::1'}]}]\n";

        assertThat(flagsOf(KIND + ports))
                .contains(
                        "publish 0.0.0.0:8080:80/TCP@kind-control-plane",
                        "publish 127.0.0.1:8081:81/TCP@kind-control-plane");
    }

    @Test
    void refusesEverythingAtOnceWithItsLine() {
        assertThat(
                        problemsOf(
                                KIND
                                        + """
                                        networking: {disableDefaultCNI: true}
                                        featureGates: {ContainerStopSignals: true}
                                        nodes:
                                        - image: kindest/node:v1.31.0
                                          extraPortMapings: []
                                          extraMounts: [{hostPath: DIR, containerPath: /etc/cni}]
                                          kubeadmConfigPatches:
                                          - |
                                            kind: ClusterConfiguration
                                            apiServer:
                                              extraArgs:
                                                api-audiences: a
                                        - role: worker
                                        """))
                .satisfiesExactlyInAnyOrder(
                        each ->
                                assertThat(each)
                                        .startsWith(
                                                "3: networking.disableDefaultCNI is not supported"),
                        each ->
                                assertThat(each)
                                        .startsWith(
                                                "4: featureGates.ContainerStopSignals is not"
                                                        + " supported"),
                        each ->
                                assertThat(each)
                                        .startsWith("6: nodes[0].image asks for Kubernetes 1.31"),
                        each ->
                                assertThat(each)
                                        .startsWith("7: ")
                                        .endsWith("the nearest is extraPortMappings"),
                        each -> assertThat(each).startsWith("8: ").contains("do not read /etc/cni"),
                        each ->
                                assertThat(each)
                                        .startsWith("14: ")
                                        .contains("api-audiences is not supported"));
    }

    @Test
    void aVersionOnTheCommandLineReplacesTheImage() throws IOException {
        var text = KIND + "nodes: [{image: 'kindest/node:v1.31.0'}]";
        assertThat(read(text, Map.of(ClusterSetting.KUBERNETES_VERSION, "1.34")).settings())
                .doesNotContainKey(ClusterSetting.KUBERNETES_VERSION);
    }

    @Test
    void disableOnTheCommandLineKeepsKaptansNetworkOnSeveralNodes() throws IOException {
        var text = KIND + "networking: {disableDefaultCNI: true}\nnodes: [{}, {role: worker}]";

        assertThat(problemsOf(text)).singleElement().asString().contains("Pass --disable none");
        assertThat(read(text, Map.of(ClusterSetting.DISABLE, "none")).settings())
                .doesNotContainKey(ClusterSetting.ENGINE);
        assertThatThrownBy(() -> read(text, Map.of(ClusterSetting.DISABLE, "ingress,cni")))
                .hasMessageContaining("several nodes");
    }

    @Test
    void aNameWithCapitalsOrDotsKeepsItsContext() throws IOException {
        var text = K3D + "metadata: {name: Home.lab}";

        assertThat(read(text, Map.of()).name()).isEqualTo("home-lab");
        assertThat(flagsOf(text))
                .contains("context k3d-Home.lab", "node-names k3d-home.lab-server-0");
    }

    @Test
    void onlyARangeOfNodePortsWithinKaptansIsAccepted() throws IOException {
        var text = K3D + "options: {k3s: {extraArgs: [{arg: --service-node-port-range=%s}]}}";

        assertThat(read(text.formatted("30000-30100"), Map.of()).notes())
                .singleElement()
                .asString()
                .contains("on localhost");
        assertThat(problemsOf(text.formatted("80-32767")))
                .singleElement()
                .asString()
                .contains("30000 to 32767");
    }

    @Test
    void aNamedVolumeIsOneDirectoryForAllNodes() throws IOException {
        var mount = "node-mount " + UserDirectories.data() + "/kaptan-volumes/work:/work:ro@k3d-a-";

        assertThat(flagsOf(K3D + "name: a\nagents: 1\nvolumes: [{volume: 'work:/work:ro'}]"))
                .contains(mount + "server-0", mount + "agent-0");
    }

    @Test
    void readsK3dsFiltersAndArguments() throws IOException {
        assertThat(
                        flagsOf(
                                K3D
                                        + """
                                        metadata: {name: dev}
                                        agents: 3
                                        ports:
                                        - {port: "${PORT}:443", nodeFilters: [loadbalancer]}
                                        - {port: "9000-9001:30000-30001", nodeFilters: ["agent:1:direct"]}
                                        registries: {create: {name: images, hostPort: "5050"}}
                                        options:
                                          k3s:
                                            nodeLabels: [{label: a=b, nodeFilters: ["agent:1-2"]}]
                                            extraArgs:
                                            - {arg: --disable=traefik, nodeFilters: ["server:*"]}
                                            - {arg: --kubelet-arg=max-pods=250}
                                        """))
                .contains(
                        "node-names"
                            + " k3d-dev-server-0,k3d-dev-agent-0,k3d-dev-agent-1,k3d-dev-agent-2",
                        "context k3d-dev",
                        "publish 127.0.0.1:8443:443@k3d-dev-server-0",
                        "publish 127.0.0.1:9001:30001@k3d-dev-agent-1",
                        "local-registry 5050",
                        "registry-mirror images:5000=http://localhost:5050",
                        "node-label a=b@k3d-dev-agent-1",
                        "node-label a=b@k3d-dev-agent-2",
                        "disable ingress",
                        "set kaptan.agent.max-pods=250")
                .doesNotContain("node-label a=b@k3d-dev-agent-0");
    }

    @Test
    void kaptansKeysAreItsFlagsAndItsPathsAreRelativeToTheFile() throws IOException {
        var text =
                KAPTAN
                        + """
                        manifests: deploy
                        disable: [ingress, gateway]
                        nodes: [{}, {name: b, labels: {zone: a}, taints: ["a:NoExecute"], mounts: [".:/site"]}]
                        set: {kaptan.gateway.enabled-admission-plugins: [A, B]}
                        """;
        assertThat(flagsOf(text))
                .containsExactlyInAnyOrder(
                        "manifests DIR/deploy",
                        "disable ingress,gateway",
                        "nodes 2",
                        "node-names node-1,b",
                        "node-label zone=a@b",
                        "node-taint a:NoExecute@b",
                        "node-mount DIR:/site@b",
                        "set kaptan.gateway.enabled-admission-plugins=A,B");
        assertThat(read(text, Map.of()).settings())
                .containsEntry(ClusterSetting.PUBLISH, ClusterConfig.NONE)
                .doesNotContainKey(ClusterSetting.PORT);
        assertThat(problemsOf(KAPTAN + "publsh: []\nset: {kaptan.agent.max-pod: 1}\nport: [1]"))
                .satisfiesExactlyInAnyOrder(
                        each ->
                                assertThat(each)
                                        .isEqualTo(
                                                "3: publsh is an unknown key; the nearest is"
                                                        + " publish"),
                        each ->
                                assertThat(each)
                                        .startsWith("4: ")
                                        .endsWith("kaptan.agent.max-pods"),
                        each -> assertThat(each).isEqualTo("5: port must be a single value"));
    }

    @Test
    void translatesWhatK3dMountsForK3s() throws IOException {
        Files.createFile(directory.resolve("a.yaml"));
        var text =
                K3D
                        + """
                        volumes:
                        - {volume: "DIR/a.yaml:/var/lib/rancher/k3s/server/manifests/a.yaml"}
                        - {volume: "DIR/more:k3s-manifests-custom"}
                        - {volume: "DIR/claims:/var/lib/rancher/k3s/storage"}
                        - {volume: "cache:/var/lib/rancher/k3s/agent/containerd"}
                        hostAliases: [{ip: 192.0.2.1, hostnames: [a.example, b.example]}]
                        registries:
                          create: {name: hub, hostPort: "5050"}
                          config: |
                            mirrors: {images.example: {endpoint: ["http://hub:5000"]}}
                            configs: {r.example: {auth: {username: me, password: hidden}}}
                        """;

        var file = read(text, Map.of());

        assertThat(flagsOf(text))
                .contains(
                        "manifests DIR/a.yaml",
                        "manifests DIR/more",
                        "node-mount"
                            + " DIR/claims:/var/local-path-provisioner@k3d-k3s-default-server-0",
                        "registry-mirror images.example=http://localhost:5050",
                        "set kaptan.agent.service-proxy.dns-hosts=host-gateway"
                                + " host.k3d.internal,192.0.2.1 a.example,192.0.2.1 b.example");
        assertThat(file.directories())
                .containsExactly(directory.resolve("more"), directory.resolve("claims"));
        assertThat(file.settings() + " " + file.notes()).doesNotContain("hidden");

        var registries = new RegistriesFile(directory.resolve("data"));
        assertThat(registries.saveFromClusterFile(file.registries())).isTrue();
        assertThat(registries.saveFromClusterFile(file.registries())).isFalse();
        assertThat(
                        registries
                                .readWithMirrors(ClusterConfig.DEFAULTS)
                                .hosts()
                                .get("r.example")
                                .login()
                                .password())
                .isEqualTo("hidden");
        assertThat(
                        new DockerLogins(registries.logins(ClusterConfig.DEFAULTS).getFirst())
                                .forImage("r.example/app")
                                .password())
                .isEqualTo("hidden");
        assertThat(registries.saveFromClusterFile(null)).isTrue();
        assertThat(registries.readWithMirrors(ClusterConfig.DEFAULTS).hosts()).isEmpty();
    }

    @Test
    void translatesWhatKindMountsForItsNodes() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("certs/r.example")).resolve("hosts.toml"),
                "[host.'http://mirror.example']\n");

        assertThat(
                        flagsOf(
                                KIND
                                        + """
                                        nodes:
                                        - extraMounts:
                                          - {hostPath: DIR/certs, containerPath: /etc/containerd/certs.d}
                                          - {hostPath: DIR/config.json, containerPath: /var/lib/kubelet/config.json}
                                        """))
                .contains(
                        "registry-mirror r.example=http://mirror.example",
                        "docker-login DIR/config.json");
    }

    @Test
    void ignoresThePatchesThatKindWouldNotApply() throws IOException {
        var text =
                KIND
                        + """
                        kubeadmConfigPatches:
                        - |
                          apiVersion: kubeadm.k8s.io/v1beta2
                          kind: ClusterConfiguration
                          apiServer: {extraArgs: {api-audiences: a}}
                        - "kind: Other"
                        kubeadmConfigPatchesJSON6902:
                        - group: kubeadm.k8s.io
                          version: v1beta3
                          kind: ClusterConfiguration
                          patch: "[{op: add, path: /apiServer/certSANs/-, value: a.example}]"
                        """;

        assertThat(flagsOf(text)).contains("tls-san a.example");
        assertThat(read(text, Map.of()).notes())
                .hasSize(2)
                .allMatch(note -> note.contains("has no effect, as in kind"));
    }
}
