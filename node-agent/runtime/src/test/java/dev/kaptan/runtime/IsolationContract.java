package dev.kaptan.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.ContainerState.Exited;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.runtime.tar.TarReader;
import dev.kaptan.service.Program;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Tests the limits, permissions and mounts of containers on every engine. */
public abstract class IsolationContract extends EnvironmentContract {

    /** Returns the ID of a process in the namespaces that the engine regards as the host's. */
    protected long hostProcess() {
        return ProcessHandle.current().pid();
    }

    /** Returns whether an OOM kill ends all processes of a container, and not only the largest. */
    protected boolean killsWholeContainers() {
        return false;
    }

    @Test
    void limitsMemoryAndCpu() {
        var resources = new ContainerResources(512, 25_000, 100_000, 32 << 20, 300);
        String id = running(TestSpecs.with(forever(), resources));
        assertThat(cgroup(id, "memory/memory.limit_in_bytes", "memory.max"))
                .isEqualTo(String.valueOf(32 << 20));
        assertThat(cgroup(id, "cpu/cpu.cfs_quota_us", "cpu.max")).startsWith("25000");
        assertThat(sh(id, "cat /proc/1/oom_score_adj")).isEqualTo("300\n");
    }

    @Test
    void reportsCpuThrottling() throws InterruptedException {
        var busy = TestSpecs.container(pod, image, List.of("sh", "-c", "while :; do :; done"));
        String id =
                running(TestSpecs.with(busy, new ContainerResources(100, 5_000, 100_000, 0, 300)));
        Polling.await("throttled periods, and the interface of the Pod", TIMEOUT)
                .until(() ->
                        runtime.details(id) instanceof ExtendedContainerStats details
                                && details.throttling() != null
                                && details.throttling().throttledPeriods() > 0
                                && !details.interfaces().isEmpty());
        String free = running(named("free"));
        assertThat(runtime.details(free).throttling()).isNull();
    }

    @Test
    void changesLimitsWhileTheContainerRuns() {
        String id =
                running(
                        TestSpecs.with(
                                forever(), new ContainerResources(100, 0, 0, 32 << 20, 300)));
        var started = runtime.container(id);
        runtime.updateResources(id, new ContainerResources(512, 50_000, 100_000, 64 << 20, 300));
        assertThat(cgroup(id, "memory/memory.limit_in_bytes", "memory.max"))
                .isEqualTo(String.valueOf(64 << 20));
        assertThat(cgroup(id, "cpu/cpu.cfs_quota_us", "cpu.max")).startsWith("50000");
        runtime.updateResources(id, new ContainerResources(512, 20_000, 100_000, 24 << 20, 300));
        assertThat(cgroup(id, "memory/memory.limit_in_bytes", "memory.max"))
                .isEqualTo(String.valueOf(24 << 20));
        assertThat(cgroup(id, "cpu/cpu.cfs_quota_us", "cpu.max")).startsWith("20000");
        assertThat(runtime.container(id)).isEqualTo(started);
        assertThatThrownBy(() ->
                        runtime.updateResources("f".repeat(64), ContainerResources.bestEffort()))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.NOT_FOUND));
    }

    @Test
    void reportsDiskUsage() throws InterruptedException {
        String id = running(forever());
        assertThat(runtime.imagesInUse()).contains(image.id());
        assertThat(runtime.imageDirectory()).isNotNull().isDirectory();
        sh(id, "dd if=/dev/zero of=/file bs=1M count=3");
        // Some engines measure only every few seconds.
        Polling.await("the disk usage", TIMEOUT).until(() -> runtime.diskUsage(id) >= 3 << 20);
        assertThat(runtime.diskUsage(id)).isBetween(3L << 20, 4L << 20);
        assertThat(runtime.diskUsage("f".repeat(64))).isNull();
        if (Files.isReadable(runtime.imageDirectory())) {
            sh(id, "mkdir /many && for i in $(seq 50); do touch /many/$i; done");
            Polling.await("its files", TIMEOUT).until(() -> runtime.diskFiles(id) > 50);
        }
        assertThat(runtime.diskFiles("f".repeat(64))).isNull();
    }

    /** Reads a cgroup file by its v1 or v2 name. */
    private String cgroup(String id, String first, String second) {
        return sh(id, "cd /sys/fs/cgroup; cat %s 2>/dev/null || cat %s".formatted(first, second))
                .strip();
    }

    /** An engine may report an exit before the kernel's OOM notification, so this retries. */
    @Test
    void reportsThatAContainerRanOutOfMemory() throws InterruptedException {
        var limit = new ContainerResources(100, 0, 0, 16 << 20, 900);
        ExitCause cause = ExitCause.EXITED;
        for (int i = 0; cause != ExitCause.OUT_OF_MEMORY && i < 20; i++) {
            var greedy = TestSpecs.container(pod, "main", i, image, List.of("tail", "/dev/zero"));
            Exited exited = awaitExit(running(TestSpecs.with(greedy, limit)));
            assertThat(exited.exitCode()).isEqualTo(137);
            cause = exited.cause();
        }
        assertThat(cause).isEqualTo(ExitCause.OUT_OF_MEMORY);
    }

    @Test
    void killsOneProcessOrTheWholeContainerWhenMemoryRunsOut() throws InterruptedException {
        var parent = TestSpecs.container(pod, image, List.of("sh", "-c", "tail /dev/zero; exit 7"));
        var limit = new ContainerResources(100, 0, 0, 16 << 20, 900);
        assertThat(awaitExit(running(TestSpecs.with(parent, limit))).exitCode())
                .isEqualTo(killsWholeContainers() ? 137 : 7);
    }

    @Test
    void setsANegativeOomScoreUnlessTheHostForbidsIt() {
        var trial = Program.of("sh", "-c", "echo -997 >/proc/self/oom_score_adj").run();
        String id = running(TestSpecs.with(forever(), new ContainerResources(100, 0, 0, 0, -997)));
        assertThat(sh(id, "cat /proc/1/oom_score_adj").strip())
                .isIn(trial.exitCode() == 0 ? List.of("-997") : List.of("-997", "0"));
    }

    @Test
    void runsPrivilegedOrReportsThatTheHostForbidsIt() {
        var security =
                new SecurityContext(
                        null, null, List.of(), true, false, List.of(), List.of(), false, null);
        var spec =
                new SandboxSpec(
                        pod, 0, null, false, false, false, false, true, List.of(), null, Map.of(),
                        Map.of(), null, false);
        String sandbox = runtime.runSandbox(spec);
        try {
            String id = start(sandbox, TestSpecs.with(forever(), security));
            assertThat(sh(id, "ls /dev | wc -l").strip())
                    .satisfies(n -> assertThat(Integer.parseInt(n)).isGreaterThan(20));
        } catch (ContainerRuntimeException e) {
            assertThat(e.kind()).isIn(Kind.CREATE, Kind.START);
            assertThat(e)
                    .hasMessageStartingWith("this host does not allow privileged containers: ");
        }
    }

    @Test
    void runsAsTheRequestedUserAndGroupsWithReducedPrivileges() {
        var security =
                new SecurityContext(
                        1234L,
                        2345L,
                        List.of(77L),
                        false,
                        true,
                        List.of(),
                        List.of("ALL"),
                        true,
                        null);
        String id = running(TestSpecs.with(forever(), security));
        assertThat(sh(id, "id -u; id -g; id -G")).isEqualTo("1234\n2345\n2345 77\n");
        assertThat(sh(id, "touch /x 2>&1")).contains("Read-only file system");
        assertThat(sh(id, "grep -E 'NoNewPrivs|CapBnd' /proc/self/status"))
                .contains("NoNewPrivs:\t1")
                .contains("CapBnd:\t0000000000000000");
    }

    @Test
    void filtersSystemCallsByTheGivenProfile() {
        var profile =
                """
                {"defaultAction": "SCMP_ACT_ALLOW",
                 "syscalls": [{"names": ["mkdir", "mkdirat"], "action": "SCMP_ACT_ERRNO"}]}
                """;
        var security =
                new SecurityContext(
                        null, null, List.of(), false, false, List.of(), List.of(), false, profile);
        String id = running(TestSpecs.with(forever(), security));
        assertThat(sh(id, "mkdir /tmp/x 2>&1")).contains("Operation not permitted");
        assertThat(sh(id, "touch /tmp/y && echo made")).isEqualTo("made\n");
    }

    /**
     * A kernel without AppArmor confines nothing, so its engine treats the request as satisfied.
     */
    @Test
    void runsWithoutAppArmorOnRequest() {
        var security =
                new SecurityContext(
                        null,
                        null,
                        List.of(),
                        false,
                        false,
                        List.of(),
                        List.of(),
                        false,
                        null,
                        "unconfined",
                        null,
                        false,
                        false);
        String id = running(TestSpecs.with(forever(), security));
        assertThat(sh(id, "cat /proc/self/attr/current || echo unconfined")).contains("unconfined");
    }

    @Test
    void addsCapabilitiesAndRejectsUnknownOnes() {
        String id = running(TestSpecs.with(forever(), adding("NET_ADMIN")));
        assertThat(capabilities(id) >> 12 & 1).as("CAP_NET_ADMIN").isEqualTo(1);
        assertThatThrownBy(() -> running(TestSpecs.with(named("other"), adding("WALK_ON_WATER"))))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessage("unknown capability \"WALK_ON_WATER\"");
    }

    private static SecurityContext adding(String capability) {
        return new SecurityContext(
                null,
                null,
                List.of(),
                false,
                false,
                List.of(capability),
                List.of(),
                false,
                "unconfined");
    }

    private long capabilities(String id) {
        return Long.parseLong(sh(id, "sed -n 's/CapEff:\\t//p' /proc/self/status").strip(), 16);
    }

    @Test
    void mountsHostFilesAndFailsIfTheyAreMissing(@TempDir Path directory) throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "10.0.0.1 friend\n");
        var mounts =
                List.of(
                        Mount.readOnly(hosts.toString(), "/etc/hosts"),
                        Mount.readWrite(directory.toString(), "/data"));
        String id = running(TestSpecs.with(forever(), mounts));
        assertThat(sh(id, "cat /etc/hosts")).isEqualTo("10.0.0.1 friend\n");
        assertThat(sh(id, "echo x > /etc/hosts 2>&1 || echo refused")).contains("refused");
        sh(id, "echo written > /data/file");
        assertThat(directory.resolve("file")).content(UTF_8).isEqualTo("written\n");
        var missing = List.of(Mount.readOnly(directory + "/missing", "/missing"));
        assertThatThrownBy(() -> running(TestSpecs.with(named("other"), missing)))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("/missing");
    }

    /** An engine without support must fail, or the submounts would stay writable. */
    @Test
    void appliesRecursiveReadOnlyMountsOrRejectsThem(@TempDir Path directory) throws IOException {
        var flat = Mount.readOnly(directory.toString(), "/flat");
        var all = new Mount(directory.toString(), "/all", true, Mount.Propagation.NONE, true);
        boolean able =
                runtime.info().handlers().stream()
                        .anyMatch(each -> each.name().isEmpty() && each.recursiveReadOnlyMounts());
        if (!able) {
            assertThatThrownBy(() -> running(TestSpecs.with(forever(), List.of(all))))
                    .isInstanceOf(ContainerRuntimeException.class)
                    .hasMessage("the runtime does not support recursive read-only mounts");
            return;
        }
        var below = Files.createDirectory(directory.resolve("below"));
        assertThat(HostMounts.mount("-t", "tmpfs", "tmpfs", below.toString())).isNull();
        try {
            String id = running(TestSpecs.with(forever(), List.of(flat, all)));
            assertThat(sh(id, "touch /flat/below/x && echo written")).isEqualTo("written\n");
            assertThat(sh(id, "touch /all/below/y 2>&1")).contains("Read-only file system");
            runtime.stopContainer(id, Duration.ZERO);
        } finally {
            HostMounts.detachBelow(directory);
        }
    }

    @Test
    void readsTheLayersOfAnImage(@TempDir Path work) throws IOException {
        var names = new TreeSet<String>();
        runtime.readLayers(
                image.id(),
                work,
                layer -> {
                    var archive = new TarReader(layer);
                    for (var each = archive.next(); each != null; each = archive.next()) {
                        names.add(Path.of("/", each.name()).normalize().toString());
                    }
                });
        assertThat(names).contains("/bin/busybox", "/etc/passwd");
        assertThat(work).isEmptyDirectory();
        assertThatThrownBy(() -> runtime.readLayers("sha256:" + "0".repeat(64), work, layer -> {}))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.IMAGE_NOT_FOUND));
    }

    @Test
    void exposesAHostDeviceWithOnlyTheRequestedPermissions(@TempDir Path directory)
            throws Exception {
        var file = Files.writeString(directory.resolve("disk"), "on disk ".repeat(1024));
        try (var disk = LoopDevice.of(file)) {
            var devices =
                    List.<Device>of(
                            new Device.DeviceNode(disk.path(), "/dev/data", "rwm"),
                            new Device.DeviceNode(disk.path(), "/dev/again", "rwm"));
            String id = running(forever().withDevices(List.of(), List.of(), devices));
            assertThat(sh(id, "head -c 7 /dev/data; test -b /dev/again && echo '!'"))
                    .isEqualTo("on disk!\n");
            sh(id, "printf changed | dd of=/dev/data conv=fsync");
            assertThat(sh(id, "head -c 7 /dev/again")).isEqualTo("changed");
            var readOnly = List.<Device>of(new Device.DeviceNode(disk.path(), "/dev/data", "r"));
            String other = running(named("other").withDevices(List.of(), List.of(), readOnly));
            assertThat(sh(other, "head -c 7 /dev/data; echo x > /dev/data || echo refused"))
                    .startsWith("changed")
                    .contains("refused\n");
        }
    }

    /**
     * Containers may create device files in their volumes, which must stay inaccessible to them.
     */
    @Test
    void rejectsADirectoryAsADevice(@TempDir Path directory) {
        var created =
                Program.of("mknod", directory.resolve("disk").toString(), "b", "7", "0").run();
        assertThat(created.succeeded()).as(created.lines().toString()).isTrue();
        var devices =
                List.<Device>of(new Device.DeviceNode(directory.toString(), "/dev/data", "rwm"));
        assertThatThrownBy(() -> running(forever().withDevices(List.of(), List.of(), devices)))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.CREATE));
    }

    /** {@code kubectl debug node} and log collectors do this. */
    @Test
    void mountsDirectoriesThatHoldTheEnginesOwnFiles() {
        var mounts = List.of(Mount.readOnly("/", "/host"), Mount.readWrite("/var/lib", "/lib-of"));
        String id = running(TestSpecs.with(forever(), mounts));
        assertThat(sh(id, "ls -d /host/var/lib")).isEqualTo("/host/var/lib\n");
        assertThat(sh(id, "ls /lib-of")).isEqualTo(sh(id, "ls /host/var/lib"));
    }

    @Test
    void sharesNetworkAndHostnameInAPodButProcessesOnlyOnRequest() {
        String sandbox = run(false);
        String one = start(sandbox, named("one"));
        String two = start(sandbox, named("two"));
        assertThat(sh(one, "hostname")).isEqualTo("limits-host\n");
        assertThat(sh(one, "ip -o -4 addr show eth0"))
                .isEqualTo(sh(two, "ip -o -4 addr show eth0"));
        assertThat(sh(one, "ps")).doesNotContain("/pause");
        String shared =
                start(run(true), TestSpecs.container(pod, "three", 1, image, TestCommands.FOREVER));
        assertThat(sh(shared, "ps")).contains("/pause");
    }

    @Test
    void sharesTheHostsNamespacesOnRequest() throws IOException {
        var spec =
                new SandboxSpec(
                        pod, 0, null, true, true, true, false, false, List.of(), null, Map.of(),
                        Map.of(), null, false);
        String id = start(runtime.runSandbox(spec), forever());
        for (String namespace : List.of("net", "pid", "ipc")) {
            String inside = sh(id, "readlink /proc/self/ns/" + namespace).strip();
            String outside =
                    Files.readSymbolicLink(Path.of("/proc/" + hostProcess(), "ns", namespace))
                            .toString();
            assertThat(inside).isEqualTo(outside);
        }
    }

    private String run(boolean shareProcesses) {
        return runtime.runSandbox(
                new SandboxSpec(
                        pod,
                        shareProcesses ? 1 : 0,
                        "limits-host",
                        false,
                        false,
                        false,
                        shareProcesses,
                        false,
                        List.of(),
                        null,
                        Map.of("net.ipv4.ip_forward", "0"),
                        Map.of(),
                        null,
                        false));
    }

    /** Every engine under this contract has {@code runc}. */
    @Test
    void runsASandboxWithTheRequestedHandlerOrRejectsIt() {
        String id = start(runtime.runSandbox(TestSpecs.withRuntimeHandler(pod, "runc")), forever());
        assertThat(sh(id, "echo here")).isEqualTo("here\n");
        var other = TestSpecs.withRuntimeHandler(TestSpecs.pod("other"), "no-such-runtime");
        assertThatThrownBy(() -> runtime.runSandbox(other))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("no-such-runtime");
        assertThat(runtime.sandboxes()).extracting(Sandbox::pod).containsExactly(pod);
    }

    @Test
    void reapsOrphansInASharedProcessNamespace() throws InterruptedException {
        String id = start(run(true), named("orphans"));
        sh(id, "(sleep 0.2 &) ; true");
        Polling.await("the orphan's end", TIMEOUT)
                .until(() -> !sh(id, "ps -o args").contains("sleep 0.2"));
        // The container's own shell repeatedly has a short-lived zombie.
        Polling.await("no zombie", TIMEOUT).until(() -> !sh(id, "ps -o stat,comm").contains("Z"));
    }

    @Test
    void replacesAContainerThatWasNeverStarted() {
        String sandbox = sandbox();
        String lost = runtime.createContainer(sandbox, forever());
        String found = runtime.createContainer(sandbox, forever());
        assertThat(found).isNotEqualTo(lost);
        assertThat(runtime.containers()).extracting(Container::id).containsExactly(found);
        runtime.startContainer(found);
        assertThatThrownBy(() -> runtime.createContainer(sandbox, forever()))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("already in use");
    }
}
