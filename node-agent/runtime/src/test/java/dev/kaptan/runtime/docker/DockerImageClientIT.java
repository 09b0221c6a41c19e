package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.LocalRegistry;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.builtin.BuiltInImage;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/** Tests pulls from a registry on the engine's host, which engines trust without TLS. */
class DockerImageClientIT {

    private DockerTestNode node;
    private DockerRuntime runtime;
    private LocalRegistry registry;

    @BeforeEach
    void open() throws IOException {
        node = DockerTestNode.create();
        runtime = node.open();
        registry = new LocalRegistry(runtime.info().architecture());
    }

    @AfterEach
    void close() {
        if (node != null) {
            Image left = runtime.image(registry.reference("private/thing:1"));
            if (left != null) {
                runtime.removeImage(left.id());
            }
            registry.close();
            runtime.close();
            node.close();
        }
    }

    @Test
    void loadsABuiltInImageWithoutARegistry() {
        String reference = BuiltInImage.HELLO.reference();
        assertThat(runtime.pullImage(reference, null).tags()).containsExactly(reference);
        assertThat(runtime.image(reference)).isNotNull();
    }

    @Test
    void pullsWithCredentialsAndRemoves() {
        String reference = registry.reference("private/thing:1");
        Image image = runtime.pullImage(reference, credentials(LocalRegistry.PASSWORD));
        assertThat(image.tags()).containsExactly(reference);
        assertThat(image.digests()).singleElement().asString().contains("private/thing@sha256:");
        assertThat(image.user()).isEqualTo("77");
        assertThat(image.stopSignal()).isEqualTo("SIGQUIT");
        assertThat(runtime.image(image.digests().getFirst())).isEqualTo(image);
        runtime.removeImage(image.id());
        runtime.removeImage(image.id());
        assertThat(runtime.image(reference)).isNull();
    }

    @Test
    void aContainerOfAPulledImageReportsTheRepositoryDigest() {
        String reference = registry.reference("private/thing:1");
        Image image = runtime.pullImage(reference, credentials(LocalRegistry.PASSWORD));
        runtime.updatePodCidr(List.of(node.podCidr(0)));
        var pod = TestSpecs.pod("pulled");
        String sandbox = runtime.runSandbox(SandboxSpec.plain(pod, 0));
        String id =
                runtime.createContainer(sandbox, TestSpecs.container(pod, image, List.of("/none")));
        try {
            assertThat(runtime.container(id).imageId()).isEqualTo(image.digests().getFirst());
        } finally {
            runtime.removeContainer(id);
        }
    }

    @Test
    void reportsTheRegistrysErrorMessage() {
        String reference = registry.reference("private/thing:1");
        assertPullFails(reference, null, "no basic auth credentials");
        assertPullFails(reference, credentials("wrong"), "who are you");
        assertPullFails(
                registry.reference("private/other:1"),
                credentials(LocalRegistry.PASSWORD),
                "no such thing");
    }

    @Test
    void reportsAnUnreachableRegistry() {
        registry.close();
        assertPullFails(registry.reference("private/thing:1"), null, "connection refused");
    }

    private void assertPullFails(
            String reference, RegistryCredentials credentials, String message) {
        assertThatThrownBy(() -> runtime.pullImage(reference, credentials))
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.IMAGE_PULL))
                .hasMessageContaining(message);
    }

    private RegistryCredentials credentials(String password) {
        return new RegistryCredentials(
                LocalRegistry.USER, password, registry.reference("").replace("/", ""));
    }
}
