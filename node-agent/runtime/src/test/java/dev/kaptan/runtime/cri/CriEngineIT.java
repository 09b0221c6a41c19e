package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.CollectedLog;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.Eventually;
import dev.kaptan.runtime.Follower;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.LocalRegistry;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.Programs;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.RuntimeFailure;
import dev.kaptan.runtime.RuntimeFailure.Kind;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.Servers;
import dev.kaptan.runtime.Specs;
import dev.kaptan.runtime.cri.network.CniSettings;
import dev.kaptan.runtime.cri.network.PodBridge;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What only an engine behind the CRI asks of its client. */
@NeedsContainerd
class CriEngineIT {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static TestContainerd containerd;

    @RegisterExtension
    static final BeforeAllCallback START = context -> containerd = TestContainerd.of(context);

    private ContainerRuntime runtime;

    @BeforeEach
    void open() {
        runtime = containerd.node("a").open();
        runtime.updatePodCidr(containerd.node("a").podCidr());
    }

    @AfterEach
    void close() {
        runtime.close();
        containerd.node("a").close();
    }

    @Test
    void findsEverythingAgainWhenTheEngineComesBack() throws Exception {
        Set<String> hints = ConcurrentHashMap.newKeySet();
        runtime.onChange(hints::add);
        var spec = SandboxSpec.plain(Specs.pod("survivor"), 0);
        String id = Servers.start(runtime, spec, Programs.GREETS_THEN_WAITS);
        var log = new CollectedLog();
        var follower = new Follower(runtime, id, log);
        Eventually.within(PATIENCE, "first line", () -> log.stdout().equals("hello\n"));
        containerd.stop();
        assertThatThrownBy(() -> runtime.containers())
                .isInstanceOfSatisfying(
                        RuntimeFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.ENGINE_UNAVAILABLE));
        hints.clear();
        containerd.startAgain();
        Eventually.within(PATIENCE, "hint to look at everything", () -> hints.contains(""));
        assertThat(runtime.container(id).state()).isInstanceOf(ContainerState.Running.class);
        assertThat(follower.isDone()).isFalse();
        runtime.stopContainer(id, Duration.ofSeconds(20));
        Eventually.within(PATIENCE, "hint at the container", () -> hints.contains(id));
        follower.awaitEnd(PATIENCE);
        assertThat(log.stdout()).isEqualTo("hello\n");
    }

    @Test
    void losesNoLineWhileLogsAreRotated() throws Exception {
        var script = "for i in $(seq 40); do seq $((i * 100 - 99)) $((i * 100)); sleep 0.05; done";
        String id =
                Servers.start(
                        runtime,
                        SandboxSpec.plain(Specs.pod("talker"), 0),
                        List.of("sh", "-c", script));
        var followed = new CollectedLog();
        var follower = new Follower(runtime, id, followed);
        var settings = containerd.settings("a").with(new LogRotation("8k", 100));
        try (var engine = new Engine(settings.socket(), settings.callTimeout());
                var logs = logs(engine, settings)) {
            while (!follower.isDone()) {
                logs.rotate();
                Thread.sleep(20);
            }
        }
        String expected =
                IntStream.rangeClosed(1, 4000)
                        .mapToObj(i -> i + "\n")
                        .collect(Collectors.joining());
        assertThat(followed.stdout()).isEqualTo(expected);
        var read = new CollectedLog();
        runtime.readLogs(id, LogOptions.all(), read);
        assertThat(read.stdout()).isEqualTo(expected);
        try (var files = Files.walk(settings.logDirectory())) {
            assertThat(files.filter(Files::isRegularFile)).hasSizeGreaterThan(5);
        }
    }

    private static Logs logs(Engine engine, CriSettings settings) {
        var network = new PodBridge(settings.node(), (CniSettings.Bridge) settings.network());
        var starts = new Starts(1);
        var sandboxes = new Sandboxes(engine, settings, network, starts);
        var containers = new Containers(engine, settings, sandboxes, starts);
        return new Logs(engine, settings, containers, InstantSource.system());
    }

    @Test
    void pullsWithCredentialsAndRemovesUnusedImages() throws Exception {
        try (var registry = new LocalRegistry(runtime.info().architecture())) {
            String reference = registry.reference("private/thing:1");
            assertPullFails(reference, null);
            assertPullFails(reference, credentials("wrong"));
            Image image = runtime.pullImage(reference, credentials(LocalRegistry.PASSWORD));
            assertThat(image.tags()).containsExactly(reference);
            assertThat(image.digests())
                    .singleElement()
                    .asString()
                    .contains("private/thing@sha256:");
            assertThat(image.user()).isEqualTo("77");
            assertThat(image.stopSignal()).isEqualTo("SIGQUIT");
            assertThat(runtime.image(image.digests().getFirst())).isEqualTo(image);
            runtime.removeImage(image.id());
            runtime.removeImage(image.id());
            assertThat(runtime.image(reference)).isNull();
        }
    }

    private void assertPullFails(String reference, RegistryCredentials credentials) {
        assertThatThrownBy(() -> runtime.pullImage(reference, credentials))
                .isInstanceOfSatisfying(
                        RuntimeFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.IMAGE_PULL))
                .hasMessageContaining("private/thing:1");
    }

    private static RegistryCredentials credentials(String password) {
        return new RegistryCredentials(LocalRegistry.USER, password, "");
    }

    @Test
    void keepsAnImageThatAContainerUses() {
        Servers.start(runtime, SandboxSpec.plain(Specs.pod("user"), 0), Programs.FOREVER);
        String id = runtime.image(Specs.BUSYBOX).id();
        assertThatThrownBy(() -> runtime.removeImage(id))
                .isInstanceOf(RuntimeFailure.class)
                .hasMessageContaining("is being used by");
        assertThat(runtime.image(id)).isNotNull();
    }
}
