package dev.kaptan.agent.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.RegistryCredentials;
import dev.kaptan.runtime.docker.DockerLogins;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Tests which Pods may use an image that is already on the node (KEP-2535). Each call uses a new
 * agent.
 */
class PrivateImagesTest {

    private static final String HASH =
            "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
    private static final String ID = "sha256:" + HASH;
    private static final String TAG = "r.example/app:1";
    private static final String DIGEST = "r.example/app@sha256:" + HASH;
    private static final Image PULLED = new Image(ID, List.of(TAG), List.of(DIGEST), 1, null, null);

    @TempDir Path directory;

    private final FakeSecrets secrets = new FakeSecrets();
    private final List<String> attempts = new ArrayList<>();
    private List<String> accepted = List.of("right");
    private Runnable beforePullReturns = () -> {};
    private Image present;

    /** A runtime with at most one image, which every reference resolves to. */
    private final ContainerRuntime runtime =
            (ContainerRuntime)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {ContainerRuntime.class},
                            (proxy, method, arguments) ->
                                    switch (method.getName()) {
                                        case "image" -> present;
                                        case "images" ->
                                                present == null ? List.of() : List.of(present);
                                        case "pullImage" ->
                                                pull((RegistryCredentials) arguments[1]);
                                        default ->
                                                throw new UnsupportedOperationException(
                                                        method.getName());
                                    });

    private Image pull(RegistryCredentials credentials) {
        var password = credentials == null ? "anonymous" : credentials.password();
        attempts.add(password);
        if (!accepted.contains(password)) {
            throw ContainerRuntimeException.of(Kind.IMAGE_PULL, "unauthorized");
        }
        present = PULLED;
        beforePullReturns.run();
        return PULLED;
    }

    private LocalImageSource localImages = LocalImageSource.NONE;
    private List<DockerLogins> nodeLogins = List.of();

    @BeforeEach
    void logins() {
        secrets.login("good", "r.example", "right");
        secrets.login("copy", "r.example", "right");
        secrets.login("bad", "r.example", "wrong");
    }

    private void ensure(String reference, String policy, String... names) {
        var pulled = new ImageOwnership(directory, false);
        var records = new ImagePullRecords(runtime, directory);
        var image =
                new ImagePuller(
                                runtime,
                                secrets,
                                pulled,
                                records,
                                localImages,
                                nodeLogins,
                                InstantSource.system())
                        .ensure(
                                FakeSecrets.podWith(names),
                                reference,
                                policy,
                                (reason, message) -> {});
        assertThat(image.id()).isEqualTo(ID);
    }

    private void assertDenied(String reference, String... names) {
        assertThatThrownBy(() -> ensure(reference, "IfNotPresent", names))
                .hasMessage("unauthorized");
        assertThatThrownBy(() -> ensure(reference, "Never", names))
                .isInstanceOfSatisfying(
                        ImagePullException.class,
                        e -> assertThat(e.reason()).isEqualTo("ErrImageNeverPull"));
    }

    @Test
    void anImageThatAnotherProcessIsPullingIsNotPublic() throws IOException {
        long other = ProcessHandle.current().parent().orElseThrow().pid();
        Files.writeString(
                Files.createDirectory(directory.resolve("pulling")).resolve(other + "_1"),
                "r.example/app\n");
        assertDenied(TAG);

        present = PULLED;

        assertDenied(TAG);
    }

    @Test
    void everyCredentialIsTriedUntilOneWorks() {
        ensure(TAG, "Always", "bad", "good", "copy");
        assertThat(attempts).containsExactly("wrong", "right");
    }

    @ParameterizedTest
    @ValueSource(strings = {TAG, DIGEST, ID, "0123456789ab"})
    void aPodWithoutTheCredentialsCannotUseTheImageByAnyName(String reference) {
        ensure(TAG, "IfNotPresent", "bad", "good");
        assertDenied(reference);
        assertDenied(reference, "bad");
    }

    @Test
    void theSameLoginOrTheSameSecretNeedsNoPull() {
        ensure(TAG, "IfNotPresent", "good");
        ensure(TAG, "Never", "copy");
        secrets.login("good", "r.example", "rotated");
        ensure(TAG, "IfNotPresent", "good");
        assertThat(attempts).hasSize(1);
    }

    @Test
    void anAnonymousPullOpensTheImageToAll() {
        accepted = List.of("right", "anonymous");
        ensure(TAG, "IfNotPresent", "good");
        ensure(TAG, "IfNotPresent");
        ensure(TAG, "Never", "bad");
        assertThat(attempts).containsExactly("right", "anonymous");
    }

    @Test
    void aPreloadedImageStaysUsableAfterAPodHasPulledIt() {
        present = PULLED;
        ensure(TAG, "Always", "good");
        ensure(TAG, "Never");
    }

    @Test
    void anImageThatIsLoadedAfterAFailedPullIsUsable() {
        assertThatThrownBy(() -> ensure(TAG, "Always")).hasMessage("unauthorized");
        present = PULLED;
        ensure(TAG, "Never");
    }

    @Test
    void anImageIsProtectedBeforeItsPullReturns() {
        beforePullReturns = () -> assertDenied(ID);
        ensure(TAG, "IfNotPresent", "good");
        assertThat(attempts).containsExactly("right", "anonymous");
    }

    @Test
    void anImageIsProtectedIfTheAgentStoppedDuringItsPull() {
        beforePullReturns =
                () -> {
                    throw new IllegalStateException("stopped");
                };
        assertThatThrownBy(() -> ensure(TAG, "IfNotPresent", "good")).hasMessage("stopped");
        assertDenied(TAG);
        beforePullReturns = () -> {};
        ensure(TAG, "IfNotPresent", "good");
        assertDenied(TAG);
    }

    @Test
    void theNextPullPrunesTheRecordOfARemovedImage() {
        ensure(TAG, "IfNotPresent", "good");
        present = null;
        assertDenied(TAG);
        assertThat(directory.resolve("pulled")).isEmptyDirectory();
    }

    @Test
    void aDeniedPullNamesTheFlagWithWhichAnyPodUsesTheNodesLogin() throws IOException {
        var config = directory.resolve("config.json");
        nodeLogins = List.of(new DockerLogins(config));
        assertThatThrownBy(() -> ensure(TAG, "IfNotPresent"))
                .hasMessageContainingAll("unauthorized", "--docker-login");

        Files.writeString(
                config,
                "{\"auths\": {\"r.example\": {\"username\": \"me\", \"password\": \"right\"}}}");
        ensure(TAG, "IfNotPresent", "bad");
        ensure(TAG, "Never");

        assertThat(attempts).containsExactly("anonymous", "wrong", "right");
    }

    @Test
    void aFailedCopyFromDockerFallsBackToTheRegistryAndNotToAnOlderCopy() {
        present = PULLED;
        localImages =
                (reference, onImport) -> {
                    throw ContainerRuntimeException.of(Kind.IMAGE_PULL, "cannot copy");
                };

        assertThatThrownBy(() -> ensure(TAG, "Never")).hasMessage("cannot copy");
        assertThatThrownBy(() -> ensure(TAG, "IfNotPresent"))
                .hasMessage("unauthorized; cannot copy");
        ensure(TAG, "IfNotPresent", "good");

        assertThat(attempts).containsExactly("anonymous", "right");
    }
}
