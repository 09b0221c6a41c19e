package dev.kaptan.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.testing.Polling;

import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The behavior that the node agent requires of every container runtime. */
public abstract class ContainerRuntimeContract {

    private static final String UNKNOWN = "f".repeat(64);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    protected ContainerRuntime runtime;
    private final PodIdentity pod = TestSpecs.pod("web");

    /** Opens a runtime with the {@link TestSpecs#BUSYBOX} image, no sandboxes and no Pod CIDR. */
    protected abstract ContainerRuntime open() throws Exception;

    /** Cleans up the runtime's remaining state. */
    protected abstract void discard(ContainerRuntime runtime) throws Exception;

    /** A range for {@link ContainerRuntime#updatePodCidr}. */
    protected abstract String podCidr();

    @BeforeEach
    final void openRuntime() throws Exception {
        runtime = open();
    }

    @AfterEach
    final void discardRuntime() throws Exception {
        if (runtime != null) {
            discard(runtime);
        }
    }

    @Test
    void describesItself() {
        RuntimeInfo info = runtime.info();
        assertThat(info.cpus()).isPositive();
        assertThat(info.architecture()).isIn("amd64", "arm64", "arm", "386");
    }

    @Test
    void rejectsASandboxBeforeTheNodeHasAPodCidr() {
        assertFails(Kind.NETWORK, () -> runtime.runSandbox(SandboxSpec.plain(pod, 0)));
        assertThat(runtime.sandboxes()).isEmpty();
    }

    @Test
    void rejectsAnInvalidPodCidr() {
        assertFails(Kind.NETWORK, () -> runtime.updatePodCidr(List.of("10.244.0.0")));
        assertFails(Kind.NETWORK, () -> runtime.updatePodCidr(List.of("10.244.0.7/24")));
    }

    @Test
    void runsASandboxWithAnAddressFromThePodCidr() {
        String id = sandbox();
        assertThat(runtime.sandboxes())
                .singleElement()
                .satisfies(sandbox -> {
                    assertThat(sandbox.id()).isEqualTo(id);
                    assertThat(sandbox.pod()).isEqualTo(pod);
                    assertThat(sandbox.running()).isTrue();
                    assertThat(
                                    IpPrefix.parseSubnet(podCidr())
                                            .contains(IpAddress.parseIpv4(sandbox.ip())))
                            .isTrue();
                });
    }

    @Test
    void runsASandboxWithAUserNamespaceOnlyIfItReportsSupport() {
        runtime.updatePodCidr(List.of(podCidr()));
        var spec = TestSpecs.withUserNamespace(pod);
        if (runtime.info().handlers().stream().anyMatch(RuntimeHandler::userNamespaces)) {
            assertThat(runtime.runSandbox(spec)).isNotBlank();
        } else {
            assertThatThrownBy(() -> runtime.runSandbox(spec))
                    .hasMessageContaining("runtime does not support user namespaces");
        }
    }

    @Test
    void neverGivesTwoSandboxesTheSameAddress() {
        runtime.updatePodCidr(List.of(podCidr()));
        for (int i = 0; i < 4; i++) {
            runtime.runSandbox(SandboxSpec.plain(TestSpecs.pod("web-" + i), 0));
        }
        assertThat(runtime.sandboxes()).extracting(Sandbox::ip).doesNotHaveDuplicates().hasSize(4);
    }

    @Test
    void givesASandboxOnTheHostsNetworkNoAddress() {
        var spec =
                new SandboxSpec(
                        pod,
                        2,
                        null,
                        true,
                        false,
                        false,
                        false,
                        false,
                        List.of(),
                        null,
                        Map.of(),
                        Map.of("colour", "red"),
                        null,
                        false);
        runtime.runSandbox(spec);
        assertThat(runtime.sandboxes())
                .singleElement()
                .satisfies(sandbox -> {
                    assertThat(sandbox.ip()).isNull();
                    assertThat(sandbox.attempt()).isEqualTo(2);
                    assertThat(sandbox.labels()).containsExactly(Map.entry("colour", "red"));
                });
    }

    @Test
    void stoppingAndRemovingASandboxIsIdempotent() {
        String id = sandbox();
        runtime.stopSandbox(id);
        runtime.stopSandbox(id);
        assertThat(runtime.sandboxes())
                .singleElement()
                .satisfies(sandbox -> {
                    assertThat(sandbox.running()).isFalse();
                    assertThat(sandbox.ip()).isNull();
                });
        runtime.removeSandbox(id);
        runtime.removeSandbox(id);
        runtime.stopSandbox(id);
        assertThat(runtime.sandboxes()).isEmpty();
    }

    @Test
    void runsAContainerThroughItsLifecycle() throws InterruptedException {
        String id = create(TestCommands.EXITS_WITH_3);
        assertThat(state(id)).isEqualTo(new ContainerState.Created());
        runtime.startContainer(id);
        var exited = awaitExit(id);
        assertThat(exited.exitCode()).isEqualTo(3);
        assertThat(exited.cause()).isEqualTo(ExitCause.EXITED);
        assertThat(exited.signal()).isNull();
        assertThat(exited.finishedAt()).isAfterOrEqualTo(exited.startedAt());
        runtime.removeContainer(id);
        assertThat(runtime.container(id)).isNull();
        assertThat(runtime.containers()).isEmpty();
    }

    @Test
    void reportsTheSpecAContainerWasCreatedFrom() {
        String sandbox = sandbox();
        var spec = TestSpecs.container(pod, "side", 4, busybox(), TestCommands.FOREVER);
        String id = runtime.createContainer(sandbox, spec);
        assertThat(runtime.containers())
                .singleElement()
                .satisfies(container -> {
                    assertThat(container).isEqualTo(runtime.container(id));
                    assertThat(container.sandboxId()).isEqualTo(sandbox);
                    assertThat(container.pod()).isEqualTo(pod);
                    assertThat(container.name()).isEqualTo("side");
                    assertThat(container.attempt()).isEqualTo(4);
                    assertThat(container.imageId()).isIn(TestSpecs.identifiers(busybox()));
                    assertThat(container.imageReference()).isEqualTo(TestSpecs.BUSYBOX);
                    assertThat(container.labels()).containsExactly(Map.entry("restarts", "4"));
                });
    }

    @Test
    void stopsAContainerThatHandlesTheSignalWithoutKillingIt() throws InterruptedException {
        String id = running(TestCommands.GREETS_THEN_WAITS);
        awaitLog(id, "hello");
        runtime.stopContainer(id, Duration.ofSeconds(20));
        assertThat(awaitExit(id).exitCode()).isZero();
        runtime.stopContainer(id, Duration.ofSeconds(20));
    }

    @Test
    void killsAContainerThatIgnoresTheSignal() throws InterruptedException {
        String id = running(TestCommands.IGNORES_SIGTERM);
        runtime.stopContainer(id, Duration.ofSeconds(1));
        var exited = awaitExit(id);
        assertThat(exited.exitCode()).isEqualTo(137);
        assertThat(exited.signal()).isEqualTo(9);
    }

    @Test
    void reportsWhyAContainerCannotBeStarted() throws InterruptedException {
        String id = create(TestCommands.MISSING);
        assertThatThrownBy(() -> runtime.startContainer(id))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> {
                            assertThat(failure.kind()).isEqualTo(Kind.START);
                            assertThat(failure).hasMessageContaining("/no/such/program");
                        });
        var exited = awaitExit(id);
        assertThat(exited.cause()).isEqualTo(ExitCause.START_FAILED);
        assertThat(exited.message()).contains("/no/such/program");
        assertThat(exited.exitCode()).isNotZero();
    }

    @Test
    void rejectsAContainerWithAMissingImage() {
        String sandbox = sandbox();
        var missing = new Image("sha256:" + "0".repeat(64), List.of(), List.of(), 0, null, null);
        assertFails(
                Kind.IMAGE_NOT_FOUND,
                () ->
                        runtime.createContainer(
                                sandbox, TestSpecs.container(pod, missing, TestCommands.FOREVER)));
    }

    @Test
    void treatsUnknownIdsAsNotFound() {
        var spec = TestSpecs.container(pod, busybox(), TestCommands.FOREVER);
        assertThat(runtime.container(UNKNOWN)).isNull();
        assertThat(runtime.usage(UNKNOWN)).isNull();
        assertThat(runtime.details(UNKNOWN)).isNull();
        assertFails(Kind.NOT_FOUND, () -> runtime.createContainer(UNKNOWN, spec));
        assertFails(Kind.NOT_FOUND, () -> runtime.startContainer(UNKNOWN));
        assertFails(Kind.NOT_FOUND, () -> runtime.exec(UNKNOWN, List.of("true"), TIMEOUT));
        assertFails(
                Kind.NOT_FOUND,
                () -> runtime.readLogs(UNKNOWN, LogOptions.all(), new CollectingLogSink()));
        runtime.stopContainer(UNKNOWN, Duration.ZERO);
        runtime.removeContainer(UNKNOWN);
    }

    @Test
    void findsImagesByReferenceAndId() {
        assertThat(busybox().tags()).contains(TestSpecs.BUSYBOX);
        assertThat(runtime.image(busybox().id())).isNotNull();
        assertThat(runtime.images()).extracting(Image::id).contains(busybox().id());
        assertThat(runtime.image("kaptan.dev/never-made:1")).isNull();
    }

    @Test
    void rejectsInvalidImageReferences() {
        assertFails(Kind.INVALID_IMAGE_NAME, () -> runtime.pullImage(" busybox", null));
    }

    @Test
    void returnsTheOutputAndExitCodeOfACommand() {
        String id = running(TestCommands.FOREVER);
        ExecResult result =
                runtime.exec(id, List.of("sh", "-c", "echo out; echo err >&2; exit 7"), TIMEOUT);
        assertThat(result.exitCode()).isEqualTo(7);
        assertThat(new String(result.stdout(), StandardCharsets.UTF_8)).isEqualTo("out\n");
        assertThat(new String(result.stderr(), StandardCharsets.UTF_8)).isEqualTo("err\n");
    }

    @Test
    void rejectsExecInAnExitedContainer() throws InterruptedException {
        String id = running(TestCommands.EXITS_WITH_3);
        awaitExit(id);
        assertFails(Kind.EXEC, () -> runtime.exec(id, List.of("true"), TIMEOUT));
    }

    @Test
    void passesTheEndOfStdinToACommandAndItsOutputBack() throws Exception {
        String id = running(TestCommands.FOREVER);
        var options = new StreamOptions(true, true, true, false);
        try (StreamSession session = runtime.openExec(id, List.of("cat"), options)) {
            session.stdin().write("there and back".getBytes(StandardCharsets.UTF_8));
            session.closeStdin();
            session.closeStdin();
            assertThat(session.stdout().readAllBytes())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("there and back");
            assertThat(session.stderr().readAllBytes()).isEmpty();
            assertThat(session.awaitExit()).isZero();
        }
    }

    @Test
    void closesTheStreamsWhenACommandExitsWithStdinOpen() throws Exception {
        String id = running(TestCommands.FOREVER);
        var options = new StreamOptions(true, false, false, false);
        var command = List.of("sh", "-c", "read line; echo out; echo err >&2; exit 7");
        try (StreamSession session = runtime.openExec(id, command, options)) {
            session.stdin().write("go\n".getBytes(StandardCharsets.UTF_8));
            session.stdin().flush();
            assertThat(session.stdout().readAllBytes()).isEmpty();
            assertThat(session.stderr().readAllBytes()).isEmpty();
            assertThat(session.awaitExit()).isEqualTo(7);
        }
    }

    @Test
    void readsTheLogOfAnExitedContainer() throws InterruptedException {
        String id = running(TestCommands.COUNTS_TO_THREE);
        awaitExit(id);
        assertThat(log(id, LogOptions.all())).isEqualTo("one\ntwo\nthree\n");
        assertThat(log(id, new LogOptions(false, false, null, 2L, null))).isEqualTo("two\nthree\n");
        assertThat(log(id, new LogOptions(false, false, null, 0L, null))).isEmpty();
        assertThat(log(id, new LogOptions(false, false, null, null, 5L))).isEqualTo("one\nt");
        assertThat(log(id, LogOptions.following())).isEqualTo("one\ntwo\nthree\n");
    }

    @Test
    void prefixesLogLinesWithTimestamps() throws InterruptedException {
        String id = running(TestCommands.COUNTS_TO_THREE);
        awaitExit(id);
        List<String> lines =
                log(id, new LogOptions(false, true, null, null, null)).lines().toList();
        assertThat(lines).hasSize(3);
        assertThat(lines).allSatisfy(line -> Instant.parse(line.split(" ", 2)[0]));
        assertThat(lines.get(2)).endsWith(" three");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsALongLineIntactInEveryReadMode(boolean tty) throws InterruptedException {
        String id = runningOnTerminal(TestCommands.WRITES_A_LONG_LINE, tty);
        awaitExit(id);
        awaitLog(id, "last");
        for (boolean follow : new boolean[] {false, true}) {
            for (boolean stamped : new boolean[] {false, true}) {
                var lines = List.of("first", TestCommands.LONG_LINE, "last");
                for (Long tail : new Long[] {null, 5L, 3L, 2L, 1L, 0L}) {
                    int left = tail == null ? 3 : (int) Math.min(3, tail);
                    var options = new LogOptions(follow, stamped, null, tail, null);
                    assertThat(log(id, options).lines().map(line -> unstamped(line, stamped)))
                            .as("%s", options)
                            .isEqualTo(lines.subList(3 - left, 3));
                }
            }
        }
    }

    private static String unstamped(String line, boolean stamped) {
        if (!stamped) {
            return line;
        }
        String[] parts = line.split(" ", 2);
        Instant.parse(parts[0]);
        return parts[1];
    }

    private String runningOnTerminal(List<String> command, boolean tty) {
        var spec = TestSpecs.container(pod, busybox(), command);
        String id =
                runtime.createContainer(sandbox(), tty ? TestSpecs.interactive(spec, true) : spec);
        runtime.startContainer(id);
        return id;
    }

    @Test
    void omitsLinesOlderThanSince() throws InterruptedException {
        String id = running(TestCommands.COUNTS_TO_THREE);
        Instant end = awaitExit(id).finishedAt();
        awaitLog(id, "three");
        // An engine timestamps a line when it reads it, which may be after the writer has exited.
        Instant later = Instant.now().plusMillis(1);
        assertThat(log(id, new LogOptions(false, false, later, null, null))).isEmpty();
        Instant earlier = end.minusSeconds(60);
        assertThat(log(id, new LogOptions(false, false, earlier, null, null))).hasSize(14);
    }

    @Test
    void followsALogUntilTheContainerExits() throws Exception {
        String id = running(TestCommands.GREETS_THEN_WAITS);
        var log = new CollectingLogSink();
        var follower = new LogFollower(runtime, id, log);
        Polling.await("first line", TIMEOUT).until(() -> log.stdout().equals("hello\n"));
        assertThat(follower.isDone()).isFalse();
        runtime.stopContainer(id, Duration.ofSeconds(10));
        follower.awaitEnd(TIMEOUT);
    }

    @Test
    void stopsReadingALogWithoutAReader() throws InterruptedException {
        String id = running(TestCommands.GREETS_THEN_WAITS);
        awaitLog(id, "hello");
        runtime.readLogs(
                id,
                LogOptions.following(),
                (bytes, stream) -> {
                    throw new IOException("the client has gone");
                });
        assertThat(runtime.container(id)).isNotNull();
    }

    @Test
    void reportsUsageOnlyForRunningContainers() throws InterruptedException {
        String id = running(TestCommands.FOREVER);
        Polling.await("usage", TIMEOUT).until(() -> runtime.usage(id) != null);
        assertThat(runtime.usage(id).memoryWorkingSetBytes()).isPositive();
        runtime.stopContainer(id, Duration.ZERO);
        assertThat(runtime.usage(id)).isNull();
        assertThat(runtime.details(id)).isNull();
    }

    @Test
    void notifiesOfChangesUntilClosed() throws InterruptedException {
        Set<String> hints = ConcurrentHashMap.newKeySet();
        RuntimeEventSubscription subscription = runtime.onChange(hints::add);
        Polling.await("hint to relist everything", TIMEOUT).until(() -> hints.contains(""));
        String id = running(TestCommands.EXITS_WITH_3);
        Polling.await("hint at the container", TIMEOUT).until(() -> hints.contains(id));
        awaitExit(id); // engines are not required to remove running containers
        subscription.close();
        hints.clear();
        runtime.removeContainer(id);
        Thread.sleep(100);
        assertThat(hints).isEmpty();
    }

    protected final String sandbox() {
        runtime.updatePodCidr(List.of(podCidr()));
        return runtime.runSandbox(SandboxSpec.plain(pod, 0));
    }

    private Image busybox() {
        Image image = runtime.image(TestSpecs.BUSYBOX);
        assertThat(image).as(TestSpecs.BUSYBOX).isNotNull();
        return image;
    }

    private String create(List<String> command) {
        return runtime.createContainer(sandbox(), TestSpecs.container(pod, busybox(), command));
    }

    private String running(List<String> command) {
        String id = create(command);
        runtime.startContainer(id);
        return id;
    }

    private ContainerState state(String id) {
        Container container = runtime.container(id);
        assertThat(container).as(id).isNotNull();
        return container.state();
    }

    private ContainerState.Exited awaitExit(String id) throws InterruptedException {
        Polling.await("end", TIMEOUT).until(() -> state(id) instanceof ContainerState.Exited);
        return (ContainerState.Exited) state(id);
    }

    private void awaitLog(String id, String text) throws InterruptedException {
        Polling.await(text, TIMEOUT).until(() -> logUnchecked(id).contains(text));
    }

    private String logUnchecked(String id) {
        try {
            return log(id, LogOptions.all());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private String log(String id, LogOptions options) throws InterruptedException {
        var log = new CollectingLogSink();
        runtime.readLogs(id, options, log);
        return log.stdout();
    }

    protected static void assertFails(Kind kind, ThrowableAssert.ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure ->
                                assertThat(failure.kind())
                                        .as(failure.getMessage())
                                        .isEqualTo(kind));
    }
}
