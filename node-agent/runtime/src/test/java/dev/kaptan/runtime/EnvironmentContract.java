package dev.kaptan.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import dev.kaptan.runtime.ContainerState.Exited;
import dev.kaptan.runtime.adapter.ContainerDefaults;
import dev.kaptan.runtime.cgroup.CgroupLimits;
import dev.kaptan.runtime.cgroup.CgroupName;
import dev.kaptan.runtime.cgroup.CgroupTree;
import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.runtime.kernel.CgroupStatsReader;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests that a container finds the same environment and parent cgroup on every engine. */
public abstract class EnvironmentContract {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    NodeUnderTest node;
    protected ContainerRuntime runtime;
    Image image;
    final PodIdentity pod = TestSpecs.pod("limits");

    protected abstract NodeUnderTest node();

    /** Returns the mask of Docker and containerd. Kubernetes leaves it to the engine. */
    protected String defaultCapabilities() {
        return "00000000a80425fb";
    }

    @BeforeEach
    final void open() {
        node = node();
        runtime = node.open();
        runtime.updatePodCidr(List.of(node.podCidr()));
        image = runtime.image(TestSpecs.BUSYBOX);
    }

    @AfterEach
    final void close() {
        if (node != null) {
            runtime.close();
            node.close();
        }
    }

    @Test
    void letsAnyUserListenOnLowPortsPingAndUseIpv6Loopback() {
        var user =
                new SecurityContext(
                        1000L,
                        null,
                        List.of(),
                        false,
                        false,
                        List.of(),
                        List.of("ALL"),
                        true,
                        null);
        String id = running(TestSpecs.with(forever(), user));

        assertThat(sh(id, "httpd -p 80 2>&1 && echo listens")).isEqualTo("listens\n");
        assertThat(sh(id, "cat /proc/sys/net/ipv4/ping_group_range")).isEqualTo("0\t2147483647\n");
        if (Files.exists(Path.of("/proc/sys/net/ipv6"))) {
            assertThat(sh(id, "ip addr show lo")).contains("::1/128");
        }
    }

    @Test
    void prefersThePodsSysctlsToTheDefaults() {
        var sysctls = Map.of("net.ipv4.ip_unprivileged_port_start", "500");
        var spec =
                new SandboxSpec(
                        pod, 0, null, false, false, false, false, false, List.of(), null, sysctls,
                        Map.of(), null, false);
        String id = start(runtime.runSandbox(spec), forever());

        assertThat(sh(id, "cat /proc/sys/net/ipv4/ip_unprivileged_port_start")).isEqualTo("500\n");
    }

    @Test
    void givesTheSameDefaultsOnEveryEngine() {
        var spec =
                new SandboxSpec(
                        pod, 0, "web", false, false, false, false, false, List.of(), null, Map.of(),
                        Map.of(), null, false);
        String id = start(runtime.runSandbox(spec), forever());

        assertThat(sh(id, "grep -E 'Umask|CapEff|CapInh|Seccomp:' /proc/1/status"))
                .isEqualTo(
                        "Umask:\t0022\n"
                                + "CapInh:\t0000000000000000\n"
                                + "CapEff:\t"
                                + defaultCapabilities()
                                + "\n"
                                + "Seccomp:\t2\n");
        assertThat(sh(id, "env").lines())
                .contains("HOSTNAME=web", "HOME=/root")
                .anyMatch(line -> line.startsWith("PATH="));
        assertThat(sh(id, "stat -c %a /dev/shm; grep ' /dev/shm ' /proc/mounts"))
                .startsWith("1777\n")
                .contains("size=65536k");
        var mounted = sh(id, "cut -d' ' -f2 /proc/mounts").lines().toList();
        assertThat(mounted)
                .containsAll(
                        Stream.concat(
                                        ContainerDefaults.MASKED_PATHS.stream(),
                                        ContainerDefaults.READ_ONLY_PATHS.stream())
                                .filter(path -> Files.exists(Path.of(path)))
                                .toList());
    }

    @Test
    void limitsTheContainersOfASandboxTogether() throws IOException {
        var tree =
                requireNonNull(
                        CgroupTree.of(
                                runtime.cgroupDriver(),
                                CgroupTree.MOUNT_POINT,
                                RootCommands.DIRECT));
        var root = CgroupName.of("kaptantest" + pod.uid().substring(0, 8));
        var cgroup = root.child("pod" + pod.uid());
        String sandbox =
                runtime.runSandbox(
                        SandboxSpec.plain(pod, 0).withCgroupParent(tree.create(cgroup), Map.of()));
        try {
            tree.limit(cgroup, new CgroupLimits(512, 150_000, 48 << 20, 300));
            var ids = List.of(start(sandbox, named("one")), start(sandbox, named("two")));

            sh(ids.getFirst(), "dd if=/dev/zero of=/dev/shm/held bs=1M count=30");
            var stats = CgroupStatsReader.ofHost();
            assertThat(stats.unreclaimableMemory(tree.path(cgroup))).isGreaterThan(30L << 20);
            var counters = stats.details(tree.path(cgroup)).counters();
            assertThat(counters.cpu().quotaMicros()).isEqualTo(150_000);
            assertThat(counters.threads()).isGreaterThanOrEqualTo(3);
            assertThat(tree.children(root)).containsExactly("pod" + pod.uid());
            var second =
                    runtime.exec(
                            ids.getLast(),
                            List.of("dd", "if=/dev/zero", "of=/dev/null", "bs=30M", "count=1"),
                            TIMEOUT);
            assertThat(second.exitCode()).isEqualTo(137);
        } finally {
            runtime.containers().forEach(each -> runtime.stopContainer(each.id(), Duration.ZERO));
            runtime.stopSandbox(sandbox);
            Polling.await("the removal of the cgroups", TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> {
                        tree.remove(root);
                        return tree.children(root).isEmpty();
                    });
        }
    }

    protected final ContainerSpec forever() {
        return named("main");
    }

    ContainerSpec named(String name) {
        return TestSpecs.container(pod, name, 0, image, TestCommands.FOREVER);
    }

    String sandbox() {
        return runtime.sandboxes().isEmpty()
                ? runtime.runSandbox(SandboxSpec.plain(pod, 0))
                : runtime.sandboxes().getFirst().id();
    }

    protected final String running(ContainerSpec spec) {
        return start(sandbox(), spec);
    }

    String start(String sandbox, ContainerSpec spec) {
        String id = runtime.createContainer(sandbox, spec);
        runtime.startContainer(id);
        return id;
    }

    String sh(String id, String script) {
        return runtime.exec(id, List.of("sh", "-c", script), TIMEOUT).text();
    }

    Exited awaitExit(String id) throws InterruptedException {
        Polling.await("end", TIMEOUT).until(() -> runtime.container(id).state() instanceof Exited);
        return (Exited) runtime.container(id).state();
    }
}
