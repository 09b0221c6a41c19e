package dev.kaptan.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Tests exec, attach, port-forward and log streams on every engine. */
public abstract class StreamsContract {
    /** Busybox's stty succeeds before the terminal has a size, so the output decides. */
    private static final String AWAIT_SIZE =
            "read x; until stty size | grep '[1-9]'; do sleep 0.05; done";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private NodeUnderTest node;
    protected ContainerRuntime runtime;
    private final PodIdentity pod = TestSpecs.pod("streams");

    protected abstract NodeUnderTest node();

    @BeforeEach
    final void open() {
        node = node();
        runtime = node.open();
        runtime.updatePodCidr(List.of(node.podCidr()));
    }

    @AfterEach
    final void close() {
        if (node != null) {
            runtime.close();
            node.close();
        }
    }

    @Test
    void separatesStdoutAndStderrOfACommand() throws Exception {
        String id = running(spec(TestCommands.FOREVER));
        var options = new StreamOptions(false, true, true, false);
        var command = List.of("sh", "-c", "echo out; echo err >&2; exit 5");
        try (StreamSession session = runtime.openExec(id, command, options)) {
            assertThat(session.stdout().readAllBytes()).asString(UTF_8).isEqualTo("out\n");
            assertThat(session.stderr().readAllBytes()).asString(UTF_8).isEqualTo("err\n");
            assertThat(session.awaitExit()).isEqualTo(5);
        }
    }

    @Test
    void streamsDataLargerThanAnyBufferThroughACommand() throws Exception {
        String id = running(spec(TestCommands.FOREVER));
        byte[] much = "0123456789abcdef".repeat(128 * 1024).getBytes(UTF_8);
        var options = new StreamOptions(true, true, false, false);
        try (StreamSession session = runtime.openExec(id, List.of("cat"), options)) {
            Thread.startVirtualThread(() -> write(session, much));
            assertThat(session.stdout().readAllBytes()).isEqualTo(much);
            assertThat(session.awaitExit()).isZero();
        }
    }

    private static void write(StreamSession session, byte[] bytes) {
        try {
            session.stdin().write(bytes);
            session.closeStdin();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void resizesTheTerminalOfACommand() throws Exception {
        String id = running(spec(TestCommands.FOREVER));
        var options = new StreamOptions(true, true, false, true);
        var command = List.of("sh", "-c", AWAIT_SIZE);
        try (StreamSession session = runtime.openExec(id, command, options)) {
            session.resize(111, 33);
            session.stdin().write("\n".getBytes(UTF_8));
            assertThat(text(session.stdout())).contains("33 111");
            assertThat(session.awaitExit()).isZero();
        }
    }

    @Test
    void attachesToTheMainProcess() throws Exception {
        String id =
                running(
                        TestSpecs.interactive(
                                spec(List.of("sh", "-c", "cat; echo done; exit 9")), false));
        var options = new StreamOptions(true, true, true, false);
        try (StreamSession session = runtime.openAttach(id, options)) {
            session.stdin().write("typed\n".getBytes(UTF_8));
            session.closeStdin();
            assertThat(text(session.stdout())).isEqualTo("typed\ndone\n");
            assertThat(session.awaitExit()).isZero();
        }
    }

    /** This is {@code kubectl run --attach --stdin --leave-stdin-open}. */
    @Test
    @Timeout(120)
    void anAttachEndsWithItsInputIfTheContainersInputStaysOpen() throws Exception {
        String id = running(TestSpecs.withOpenStdin(spec(List.of("cat"))));
        try (StreamSession session =
                runtime.openAttach(id, new StreamOptions(true, true, true, false))) {
            session.closeStdin();
            assertThat(text(session.stdout())).isEmpty();
            assertThat(session.awaitExit()).isZero();
        }
        if (keepsInputOpen()) {
            assertThat(runtime.container(id).state()).isInstanceOf(ContainerState.Running.class);
        }
    }

    /** Returns whether a container's input can stay open after that of an attach has ended. */
    protected boolean keepsInputOpen() {
        return true;
    }

    @Test
    void rejectsAttachingToAnExitedContainer() throws Exception {
        String id = running(spec(List.of("true")));
        Polling.await("the end of a container", TIMEOUT)
                .until(() -> runtime.container(id).state() instanceof ContainerState.Exited);
        assertThatThrownBy(() -> runtime.openAttach(id, new StreamOptions(true, true, true, false)))
                .isInstanceOf(ContainerRuntimeException.class);
    }

    @Test
    void attachesToATerminal() throws Exception {
        String id = running(TestSpecs.interactive(spec(List.of("sh", "-c", AWAIT_SIZE)), true));
        var options = new StreamOptions(true, true, false, true);
        try (StreamSession session = runtime.openAttach(id, options)) {
            session.resize(99, 22);
            session.stdin().write("go\n".getBytes(UTF_8));
            assertThat(text(session.stdout())).contains("22 99");
        }
        Polling.await("end", TIMEOUT)
                .until(() -> runtime.container(id).state() instanceof ContainerState.Exited);
        var log = new CollectingLogSink();
        runtime.readLogs(id, LogOptions.all(), log);
        assertThat(log.stdout()).contains("22 99");
    }

    @Test
    void closesASessionWithoutWaitingForTheCommand() throws Exception {
        String id = running(spec(TestCommands.FOREVER));
        var options = new StreamOptions(false, true, false, false);
        StreamSession session = runtime.openExec(id, List.of("sleep", "100"), options);
        InputStream stdout = session.stdout();
        var reader = Thread.startVirtualThread(() -> drain(stdout));
        session.close();
        session.close();
        assertThat(reader.join(TIMEOUT)).as("the reader is woken").isTrue();
    }

    private static void drain(InputStream in) {
        try {
            in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void separatesTheStreamsOfALog() throws InterruptedException {
        String id = running(spec(List.of("sh", "-c", "echo out; echo err >&2; sleep 100")));
        var log = new CollectingLogSink();
        var follower = new LogFollower(runtime, id, log);
        Polling.await("both", TIMEOUT)
                .until(() -> log.stdout().length() + log.stderr().length() == 8);
        assertThat(log.stdout()).isEqualTo("out\n");
        assertThat(log.stderr()).isEqualTo("err\n");
        follower.interrupt();
        follower.awaitEnd(TIMEOUT);
    }

    @Test
    void startsALogAtASubSecondInstant() throws InterruptedException {
        String id =
                running(
                        spec(
                                List.of(
                                        "sh",
                                        "-c",
                                        "for i in 1 2 3 4 5; do echo $i; sleep 0.1; done")));
        Polling.await("end", TIMEOUT)
                .until(() -> runtime.container(id).state() instanceof ContainerState.Exited);
        var stamped = new CollectingLogSink();
        runtime.readLogs(id, new LogOptions(false, true, null, null, null), stamped);
        Instant third = Instant.parse(stamped.stdout().lines().toList().get(2).split(" ")[0]);
        var log = new CollectingLogSink();
        runtime.readLogs(id, new LogOptions(false, false, third, null, null), log);
        assertThat(log.stdout()).isEqualTo("3\n4\n5\n");
    }

    @Test
    void readsLargeLogsCompletely() throws InterruptedException {
        String id = running(spec(List.of("sh", "-c", "seq 1 20000")));
        var log = new CollectingLogSink();
        var follower = new LogFollower(runtime, id, log);
        follower.awaitEnd(TIMEOUT);
        var later = new CollectingLogSink();
        runtime.readLogs(id, LogOptions.all(), later);
        assertThat(log.stdout()).isEqualTo(later.stdout()).startsWith("1\n2\n3\n");
        if (keepsAllOutput()) {
            assertThat(log.stdout().lines()).hasSize(20_000).last().isEqualTo("20000");
        }
    }

    /** Returns whether the engine logs everything that a container writes before it exits. */
    protected boolean keepsAllOutput() {
        return true;
    }

    /** Echoes its input to one client at a time. */
    private static final List<String> ECHO =
            List.of("sh", "-c", "while true; do nc -l -p 80 -e cat; done");

    @Test
    void reachesAServerThatOnlyThePodCanReach() throws Exception {
        String id = running(spec(List.of("httpd", "-f", "-p", "127.0.0.1:80", "-h", "/etc")));
        String sandbox = runtime.container(id).sandboxId();
        Polling.await("the page of a server", TIMEOUT)
                .until(() -> {
                    try (PortConnection connection = runtime.openPort(sandbox, 80)) {
                        connection.out().write("GET /group HTTP/1.0\r\n\r\n".getBytes(UTF_8));
                        return text(connection.in()).contains("root:");
                    } catch (IOException e) {
                        return false; // nothing listens yet
                    }
                });
    }

    @Test
    void streamsDataLargerThanAnyBufferThroughAPort() throws Exception {
        String id = running(spec(ECHO));
        byte[] much = "0123456789abcdef".repeat(64 * 1024).getBytes(UTF_8);
        Polling.await("a server", TIMEOUT).until(() -> respondsOn(id, 80, much));
    }

    private boolean respondsOn(String id, int port, byte[] request) {
        String sandbox = runtime.container(id).sandboxId();
        try (PortConnection connection = runtime.openPort(sandbox, port)) {
            Thread.startVirtualThread(() -> send(connection, request));
            return Arrays.equals(connection.in().readNBytes(request.length), request);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void send(PortConnection connection, byte[] bytes) {
        try {
            connection.out().write(bytes);
        } catch (IOException e) {
            // Nothing is listening yet: the reader notices and retries.
            return;
        }
    }

    @Test
    void letsAServerRespondAfterAHalfClose() throws Exception {
        String id = running(spec(List.of("nc", "-l", "-p", "80", "-e", "wc", "-c")));
        String sandbox = runtime.container(id).sandboxId();
        var response = new AtomicReference<>("");
        Polling.await("the response of a server", TIMEOUT)
                .until(() -> {
                    try (PortConnection connection = runtime.openPort(sandbox, 80)) {
                        connection.out().write("12345".getBytes(UTF_8));
                        connection.out().close();
                        response.set(text(connection.in()));
                        return connection.failure() == null;
                    } catch (IOException e) {
                        return false; // nothing listens yet
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                });
        if (passesHalfClose()) {
            assertThat(response.get().strip()).isEqualTo("5");
        }
    }

    /** Returns whether the engine passes a client's half-close on to the server. */
    protected boolean passesHalfClose() {
        return true;
    }

    @Test
    void reportsThatNothingListensOnAPort() throws Exception {
        String id = running(spec(TestCommands.FOREVER));
        String sandbox = runtime.container(id).sandboxId();
        try (PortConnection connection = runtime.openPort(sandbox, 81)) {
            assertThat(connection.in().readAllBytes()).isEmpty();
            assertThat(connection.failure())
                    .startsWith("error forwarding port 81 to pod ")
                    .contains("connection refused");
        }
    }

    @Test
    void closesTheConnectionOnTheServerSideToo() throws Exception {
        String id = running(spec(ECHO));
        Polling.await("a server", TIMEOUT).until(() -> respondsOn(id, 80, "hello".getBytes(UTF_8)));
        Polling.await("the end of all connections", TIMEOUT)
                .until(() -> {
                    var served = List.of("sh", "-c", "ps | grep -c '[0-9] cat$'");
                    var left = runtime.exec(id, served, TIMEOUT);
                    return new String(left.stdout(), UTF_8).strip().equals("0");
                });
    }

    @Test
    void letsAContainerSeeTheProcessesOfAnother() throws Exception {
        String id = running(spec(List.of("sleep", "4321")));
        Image image = runtime.image(TestSpecs.BUSYBOX);
        var spec = TestSpecs.container(pod, "debugger", 0, image, TestCommands.FOREVER);
        String sandbox = runtime.container(id).sandboxId();
        String debugger = runtime.createContainer(sandbox, spec.sharingProcessesOf(id));
        runtime.startContainer(debugger);
        var processes = runtime.exec(debugger, List.of("ps"), TIMEOUT);
        assertThat(new String(processes.stdout(), UTF_8)).contains("sleep 4321");
    }

    private static String text(InputStream in) throws IOException {
        return new String(in.readAllBytes(), UTF_8);
    }

    @Test
    void execRunsAsTheContainersNamedUserAndGroup() {
        var security =
                new SecurityContext(
                        null, 2345L, List.of(), false, false, List.of(), List.of(), false, null,
                        null, "nobody", false, false);
        String id = running(TestSpecs.with(spec(List.of("sleep", "600")), security));
        var result = runtime.exec(id, List.of("sh", "-c", "id -u; id -g"), Duration.ofMinutes(1));
        assertThat(result.text()).isEqualTo("65534\n2345\n");
    }

    @Test
    void killsACommandThatTakesTooLong() {
        String id = running(spec(TestCommands.FOREVER));
        assertThatThrownBy(() -> runtime.exec(id, List.of("sleep", "1234"), Duration.ofMillis(300)))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.EXEC_TIMEOUT))
                .hasMessage("command [sleep, 1234] timed out after 300ms");
        Polling.await("the command's exit", TIMEOUT)
                .until(() ->
                        !runtime.exec(id, List.of("ps"), TIMEOUT).text().contains("sleep 1234"));
    }

    @Test
    void reportsACommandThatDoesNotExist() {
        String id = running(spec(TestCommands.FOREVER));
        assertThatThrownBy(() -> runtime.exec(id, List.of("/none"), TIMEOUT))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.EXEC))
                .hasMessageContaining("/none");
        assertThat(runtime.exec(id, List.of("sh", "-c", "/none"), TIMEOUT).exitCode())
                .isEqualTo(127);
    }

    @Test
    void keepsTheFirstMebibyteOfWhatACommandWrites() {
        var result =
                runtime.exec(
                        running(spec(TestCommands.FOREVER)),
                        List.of("sh", "-c", "dd if=/dev/zero bs=1k count=3000 2>/dev/null"),
                        TIMEOUT);
        assertThat(result.stdout()).hasSize(1 << 20);
        assertThat(result.exitCode()).isZero();
    }

    protected final ContainerSpec spec(List<String> command) {
        return TestSpecs.container(pod, runtime.image(TestSpecs.BUSYBOX), command);
    }

    protected final String running(ContainerSpec spec) {
        String sandbox = runtime.runSandbox(SandboxSpec.plain(pod, 0));
        String id = runtime.createContainer(sandbox, spec);
        runtime.startContainer(id);
        return id;
    }
}
