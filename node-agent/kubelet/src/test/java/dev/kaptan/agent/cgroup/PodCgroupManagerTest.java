package dev.kaptan.agent.cgroup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodResources;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.cgroup.CgroupLimits;
import dev.kaptan.runtime.cgroup.CgroupName;
import dev.kaptan.runtime.cgroup.CgroupTree;
import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Uses the systemd driver, whose commands show each change and its order. */
class PodCgroupManagerTest {
    private static final String POD_SLICE =
            "n-kubepods-burstable-pod" + TestPods.UID.replace('-', '_') + ".slice";
    private static final String BURSTABLE =
            "fs/cgroup/n.slice/n-kubepods.slice/n-kubepods-burstable.slice";

    @TempDir Path sys;
    private final List<String> commands = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private CgroupDriver driver = CgroupDriver.SYSTEMD;
    private boolean denied;
    private PodCgroupManager cgroups;

    @BeforeEach
    void createManager() throws IOException {
        var mountPoint = Files.createDirectories(sys.resolve("fs/cgroup"));
        Files.createFile(mountPoint.resolve("cgroup.controllers"));
        RootCommands root =
                command -> {
                    if (denied) {
                        throw new IOException("Access denied");
                    }
                    commands.add(
                            String.join(" ", command).replaceFirst(".* --no-ask-password ", ""));
                };
        var settings =
                new NodeCgroupSettings(
                        new CgroupLayout(CgroupName.of("n")),
                        () -> new CgroupLimits(2048, 0, 5000, 900),
                        64);
        var node =
                new NodeCgroups(
                        settings,
                        () -> driver,
                        each -> CgroupTree.of(each, mountPoint, root),
                        warnings::add);
        cgroups = new PodCgroupManager(node, new CgroupStatsReader(sys, sys), Runnable::run);
    }

    private static Pod limited(String cpu, String memory) {
        var pod = TestPods.pod("Always", TestPods.container("app"));
        pod.getSpec()
                .setResources(
                        new ResourceRequirementsBuilder()
                                .addToRequests("cpu", new Quantity("500m"))
                                .addToLimits("cpu", new Quantity(cpu))
                                .addToLimits("memory", new Quantity(memory))
                                .build());
        return pod;
    }

    private SandboxSpec create(Pod pod) {
        return cgroups.create(pod, SandboxSpec.plain(PodAccessors.identity(pod), 0));
    }

    private Sandbox start(Pod pod) {
        var spec = create(pod);
        var sandbox = new Sandbox("s", spec.pod(), 0, true, null, spec.labels(), Instant.EPOCH);
        cgroups.beginLimiting(pod, sandbox);
        cgroups.awaitLimits(TestPods.UID);
        return sandbox;
    }

    private void use(String cgroup, long bytes) throws IOException {
        var directory = Files.createDirectories(sys.resolve(cgroup));
        Files.writeString(directory.resolve("memory.current"), Long.toString(bytes + 30));
        Files.writeString(directory.resolve("memory.stat"), "inactive_file 10\nactive_file 20\n");
    }

    @Test
    void buildsTheKubeletsHierarchy() throws IOException {
        var pod = limited("1505m", "1000");
        var sandbox = start(pod);
        cgroups.sync(pod, sandbox, false);

        assertThat(commands)
                .containsExactly(
                        "set-property --runtime n-kubepods.slice MemoryMax=5000 TasksMax=900"
                                + " CPUWeight=79 CPUQuota=",
                        "set-property --runtime n-kubepods-besteffort.slice MemoryMax=infinity"
                                + " TasksMax=infinity CPUWeight=1 CPUQuota=",
                        "set-property --runtime "
                                + POD_SLICE
                                + " MemoryMax=1000 TasksMax=64 CPUWeight=20 CPUQuota=151%",
                        "set-property --runtime n-kubepods-burstable.slice MemoryMax=infinity"
                                + " TasksMax=infinity CPUWeight=20 CPUQuota=");
        assertThat(create(pod).cgroupParent()).isEqualTo(POD_SLICE);
        use("fs/cgroup/n.slice/n-kubepods.slice", 4200);
        assertThat(cgroups.availableMemory()).isEqualTo(800);
    }

    @Test
    void raisesLimitsBeforeContainersAreResizedAndLowersThemAfterwards() {
        var before = limited("2", "1000");
        var after = limited("1", "2000");
        var sandbox = start(before);

        assertThat(cgroups.sync(after, sandbox, true).resources())
                .isEqualTo(PodResources.of(before));
        assertThat(commands.getLast()).contains("MemoryMax=2000", "CPUQuota=200%");
        assertThat(cgroups.sync(after, sandbox, false).resources())
                .isEqualTo(PodResources.of(after));
        assertThat(commands.getLast()).contains("MemoryMax=2000", "CPUQuota=100%");
    }

    @Test
    void keepsAMemoryLimitUntilTheUsageIsBelowTheNewOne() throws IOException {
        var sandbox = start(limited("1", "1000"));

        use(BURSTABLE + "/" + POD_SLICE, 600);
        var refused = cgroups.sync(limited("1", "500"), sandbox, false);
        assertThat(refused.resources().limits().memoryBytes()).isEqualTo(1000);
        assertThat(refused.error()).endsWith("pod memory limit (500) below current usage (600)");

        use(BURSTABLE + "/" + POD_SLICE, 400);
        assertThat(cgroups.sync(limited("1", "500"), sandbox, false).error()).isNull();
    }

    @Test
    void removesOnlyTheCgroupsOfPodsThatAreGone() throws IOException {
        use(BURSTABLE + "/" + POD_SLICE, 0);
        use(BURSTABLE + "/n-kubepods-burstable-podgone_1.slice", 0);

        cgroups.reconcile(TestPods.UID::equals);

        assertThat(commands)
                .filteredOn(each -> !each.startsWith("set-property"))
                .containsExactly(
                        "revert --no-reload n-kubepods-burstable-podgone_1.slice",
                        "stop n-kubepods-burstable-podgone_1.slice");
    }

    @Test
    void runsPodsWithoutACgroupUntilItCanManageThem() {
        var pod = limited("1", "1000");
        denied = true;

        var sandbox = start(pod);
        cgroups.reconcile(uid -> true);
        assertThat(create(pod).cgroupParent()).isNull();
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("Pods get no cgroup")
                .endsWith("Access denied");

        denied = false;
        cgroups.reconcile(uid -> true);
        assertThat(create(pod).cgroupParent()).isEqualTo(POD_SLICE);
        assertThat(cgroups.sync(pod, sandbox, false)).isEqualTo(PodCgroups.Enforcement.NONE);
    }

    @Test
    void followsAnEngineThatChangesItsDriver() {
        start(limited("1", "1000"));

        driver = CgroupDriver.UNKNOWN;
        cgroups.reconcile(uid -> true);

        assertThat(create(limited("1", "1000")).cgroupParent()).isNull();
        assertThat(warnings).hasSize(1);
    }
}
