package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.TestCommands;
import dev.kaptan.runtime.TestSpecs;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Future.State;

/**
 * Tests user namespaces (KEP-127) on containerd 2. Like a data directory, that of the engine is
 * private.
 */
@NeedsNewestEngines
class UserNamespaceIT {

    /** These UIDs have the same hash code, so the Pods try the same range first. */
    private static final PodIdentity ONE = new PodIdentity("default", "one", "Aa");

    private static final PodIdentity TWO = new PodIdentity("default", "two", "BB");

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.newest(context);

    @AfterEach
    void removePods() {
        containerd.node("a").close();
        containerd.node("b").close();
    }

    @Test
    void mapsRootToAnUnprivilegedUserAndKeepsTheOwnersOfFiles(@TempDir Path volume)
            throws IOException {
        Files.writeString(volume.resolve("old"), "from the host\n");
        try (var runtime = open("a")) {
            String id = run(runtime, ONE, Mount.readWrite(volume.toString(), "/data"));
            assertThat(sh(runtime, id, "id -u; stat -c %u /bin/busybox /data/old; cat /data/old"))
                    .isEqualTo("0\n0\n0\nfrom the host\n");
            assertThat(sh(runtime, id, "cat /proc/self/uid_map /proc/self/gid_map"))
                    .matches("( +0 +\\d{6,} +65536\n)\\1");
            sh(runtime, id, "touch /data/new && chown 77 /data/new");
            assertThat(Files.getAttribute(volume.resolve("new"), "unix:uid")).isEqualTo(77);
        }
    }

    @Test
    void masksProcUnlessAContainerOptsOut() {
        var unmasked =
                new SecurityContext(
                        null, null, List.of(), false, false, List.of(), List.of(), false, null,
                        null, null, true, false);
        try (var runtime = open("a")) {
            assertThat(sh(runtime, run(runtime, ONE), "cat /proc/mounts")).contains(" /proc/");
            assertThat(sh(runtime, run(runtime, TWO, unmasked), "cat /proc/mounts"))
                    .contains(" /proc ")
                    .doesNotContain(" /proc/");
        }
    }

    @Test
    void avoidsTheRangesOfOtherNodesAndOfEarlierAgents() {
        String first = rangeFromANewAgent("a", ONE);
        assertThat(rangeFromANewAgent("b", TWO)).isNotEqualTo(first);
    }

    @Test
    void reusesTheRangeOfARemovedPod() {
        String first = rangeFromANewAgent("a", ONE);
        removePods();
        assertThat(rangeFromANewAgent("a", TWO)).isEqualTo(first);
    }

    @Test
    void neverGivesPodsThatStartTogetherTheSameRange() throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var started =
                    threads.invokeAll(
                            List.<Callable<String>>of(
                                    () -> rangeFromANewAgent("a", ONE),
                                    () -> rangeFromANewAgent("b", TWO)));
            assertThat(started)
                    .filteredOn(each -> each.state() == State.FAILED)
                    .allSatisfy(each ->
                            assertThat(each.exceptionNow())
                                    .hasMessageContaining("at the same time"));
            assertThat(started)
                    .filteredOn(each -> each.state() == State.SUCCESS)
                    .extracting(Future::resultNow)
                    .doesNotHaveDuplicates();
        }
    }

    private static String rangeFromANewAgent(String node, PodIdentity pod) {
        try (var runtime = open(node)) {
            return sh(runtime, run(runtime, pod), "cat /proc/self/uid_map");
        }
    }

    private static ContainerRuntime open(String name) {
        var node = containerd.node(name);
        var runtime = node.open();
        runtime.updatePodCidr(List.of(node.podCidr()));
        return runtime;
    }

    private static String run(ContainerRuntime runtime, PodIdentity pod, Mount... mounts) {
        return run(runtime, pod, SecurityContext.plain(), mounts);
    }

    private static String run(
            ContainerRuntime runtime, PodIdentity pod, SecurityContext security, Mount... mounts) {
        String sandbox = runtime.runSandbox(TestSpecs.withUserNamespace(pod));
        var spec = TestSpecs.container(pod, runtime.image(TestSpecs.BUSYBOX), TestCommands.FOREVER);
        String id =
                runtime.createContainer(
                        sandbox, TestSpecs.with(TestSpecs.with(spec, security), List.of(mounts)));
        runtime.startContainer(id);
        return id;
    }

    private static String sh(ContainerRuntime runtime, String id, String script) {
        return runtime.exec(id, List.of("sh", "-c", script), Duration.ofMinutes(1)).text();
    }
}
