package dev.kaptan.agent.staticpod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tests the static Pods of a directory and their mirror Pods. */
class StaticPodSourceTest {
    private static final Node NODE =
            new NodeBuilder().withNewMetadata().withName("n1").withUid("u1").endMetadata().build();

    @TempDir Path directory;
    private final Set<String> running = new HashSet<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private StaticPodSource pods;

    @BeforeEach
    void restart() {
        pods = new StaticPodSource(directory, "n1", running::contains);
    }

    private void write(String file, String image) throws IOException {
        write(file, image, "web");
    }

    private void write(String file, String image, String name) throws IOException {
        Files.writeString(
                directory.resolve(file),
                """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: %s
                spec:
                  containers:
                  - name: app
                    image: %s
                """
                        .formatted(name, image));
    }

    private String uid() {
        return pods.all().iterator().next().getMetadata().getUid();
    }

    @Test
    void appliesTheKubeletsDefaults() throws IOException {
        write("web.yaml", "a:1");
        assertThat(pods.reload()).containsExactly(uid());
        var pod = pods.all().iterator().next();
        assertThat(pod.getMetadata().getName()).isEqualTo("web-n1");
        assertThat(pod.getMetadata().getNamespace()).isEqualTo("default");
        assertThat(pod.getMetadata().getAnnotations())
                .containsEntry("kubernetes.io/config.source", "file")
                .containsEntry("kubernetes.io/config.hash", uid());
        assertThat(pod.getSpec().getNodeName()).isEqualTo("n1");
        assertThat(PodAccessors.isStatic(pod)).isTrue();
        var uid = uid();
        restart();
        pods.reload();
        assertThat(uid()).as("adopted after a restart").isEqualTo(uid);
    }

    @Test
    void startsAChangedPodOnceTheOldOneIsRemoved() throws IOException {
        write("web.yaml", "a:1");
        pods.reload();
        var old = uid();
        running.add(old);
        write("web.yaml", "other:2");
        assertThat(pods.reload()).containsExactly(old);
        assertThat(pods.reload()).isEmpty();
        assertThat(pods.all()).isEmpty();
        running.clear();
        assertThat(pods.reload()).containsExactly(uid()).doesNotContain(old);
    }

    @Test
    void keepsAPodWhoseManifestChangesOnlyInForm() throws IOException {
        var file = directory.resolve("web.yaml");
        Files.writeString(
                file,
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: web, labels: {a: x, b: z}}
                spec: {containers: [{name: app, image: "a:1"}]}
                """);
        assertThat(pods.reload()).hasSize(1);
        Files.writeString(
                file,
                """
                # a comment
                kind: Pod
                apiVersion: 'v1'
                spec:
                  containers:
                  - {image: 'a:1', name: app}

                metadata: {labels: {b: z, a: x}, name: web}
                """);
        assertThat(pods.reload()).isEmpty();
        Files.writeString(file, Files.readString(file).replace("b: z", "b: other"));
        assertThat(pods.reload()).isNotEmpty();
    }

    @Test
    void keepsAPodWhoseManifestIsHalfWritten() throws IOException {
        write("web.yaml", "a:1");
        pods.reload();
        var uid = uid();
        Files.writeString(directory.resolve("web.yaml"), "apiVersion: v1\nkind: Po");
        Files.writeString(directory.resolve(".hidden"), "nothing");
        assertThat(pods.reload()).isEmpty();
        assertThat(uid()).isEqualTo(uid);
        Files.delete(directory.resolve("web.yaml"));
        assertThat(pods.reload()).containsExactly(uid);
    }

    @Test
    void reportsManifestsThatAreNotPods() {
        var service = "{apiVersion: v1, kind: Service, metadata: {name: web}}";
        assertThatThrownBy(() -> StaticPodParser.read("a", service, "n1"))
                .hasMessage("it must be a Pod with a name and containers");
        assertThatThrownBy(() -> StaticPodParser.read("a", "{", "n1"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /**
     * The agent sums the resources of all its Pods, so one invalid quantity would fail the others.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "containers: [{name: a, resources: {limits: {memory: 1Zi}}}]",
                "containers: [{name: a, resources: {requests: {cpu: many}}}]",
                "initContainers: [{name: i, resources: {limits: {cpu: x}}}]",
                "volumes: [{name: v, emptyDir: {sizeLimit: 1Zi}}]",
                "overhead: {cpu: x}",
                "resources: {requests: {cpu: x}}"
            })
    void rejectsAPodWithAnInvalidQuantity(String part) {
        var containers = part.startsWith("containers") ? "" : "containers: [{name: a}], ";
        var text =
                "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {%s%s}"
                        .formatted(containers, part);
        assertThatThrownBy(() -> StaticPodParser.read("a", text, "n1"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("is not a valid quantity");
    }

    /** A fake API whose writes are visible immediately. */
    private static final class FakeMirrorPodClient implements MirrorPodSyncer.MirrorPodClient {
        final List<Pod> objects = new ArrayList<>();
        String rejected = "";

        List<String> names() {
            return objects.stream().map(pod -> pod.getMetadata().getName()).toList();
        }

        @Override
        public void create(Pod mirror) {
            if (mirror.getMetadata().getName().equals(rejected)) {
                throw new IllegalStateException("forbidden");
            }
            objects.add(
                    new PodBuilder(mirror)
                            .editMetadata()
                            .withUid("api-" + objects.size())
                            .endMetadata()
                            .build());
        }

        @Override
        public void delete(Pod mirror) {
            objects.remove(mirror);
        }
    }

    private MirrorPodSyncer mirrors(FakeMirrorPodClient api) {
        return new MirrorPodSyncer(
                pods, api, () -> List.copyOf(api.objects), () -> NODE, uid -> {}, () -> now);
    }

    @Test
    void mirrorsOtherPodsWhenTheApiRejectsOne() throws IOException {
        var api = new FakeMirrorPodClient();
        var mirrors = mirrors(api);
        for (var name : List.of("a", "b", "c")) {
            write(name + ".yaml", "a:1", name);
        }
        api.rejected = "b-n1";
        mirrors.sync();
        assertThat(api.names()).containsExactlyInAnyOrder("a-n1", "c-n1");
        api.rejected = "";
        mirrors.sync();
        assertThat(api.names()).as("it rests for a while").hasSize(2);
        now = now.plusSeconds(60);
        mirrors.sync();
        assertThat(api.names()).hasSize(3);
    }

    @Test
    void recreatesADeletedMirrorPodAndRemovesAStaleOne() throws IOException {
        var api = new FakeMirrorPodClient();
        var mirrors = mirrors(api);
        write("web.yaml", "a:1");
        mirrors.sync();
        assertThat(api.objects)
                .singleElement()
                .satisfies(mirror -> {
                    assertThat(StaticPodSource.mirroredUid(mirror)).isEqualTo(uid());
                    assertThat(PodAccessors.isStatic(mirror)).isFalse();
                    assertThat(mirror.getMetadata().getOwnerReferences().getFirst().getUid())
                            .isEqualTo("u1");
                });
        api.objects.clear();
        mirrors.sync();
        assertThat(api.objects).hasSize(1);
        var deleted =
                new PodBuilder(api.objects.getFirst())
                        .editMetadata()
                        .withDeletionTimestamp("2026-01-01T00:00:00Z")
                        .endMetadata()
                        .build();
        api.objects.set(0, deleted);
        mirrors.sync();
        mirrors.sync();
        assertThat(api.objects)
                .singleElement()
                .extracting(HasMetadata::isMarkedForDeletion)
                .isEqualTo(false);
        Files.delete(directory.resolve("web.yaml"));
        mirrors.sync();
        assertThat(api.objects).isEmpty();
    }
}
