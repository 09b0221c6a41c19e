package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.NewestEngines;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.cri.CriRuntime;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.EngineSettings;
import dev.kaptan.runtime.embedded.ImageArchiveImporter;
import dev.kaptan.runtime.embedded.LocalImageImporter;
import dev.kaptan.runtime.embedded.TestEngine;
import dev.kaptan.service.Program;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Copies an image from Docker into the embedded engine, rebuilds it, and copies it again. */
@NeedsNewestEngines
@Tag("nightly")
class RebuiltImageIT {

    private static final String IMAGE = "rebuilt:1";

    /** The new layers have a whiteout, a hard link, a symlink, an empty file and an odd name. */
    private static final String BUILD =
            """
            cat >Dockerfile <<END
            FROM %s
            COPY large /large
            COPY version /version
            RUN rm /bin/wget && ln /version /same && ln -s version /link && : >/empty && cp /version /caf\\$(printf '\\\\\\\\303\\\\\\\\251')
            END
            [ -e large ] || head -c 20000000 /dev/urandom >large
            echo $1 >version
            DOCKER_BUILDKIT=0 docker build --quiet --network none --tag %s .
            """
                    .formatted(TestSpecs.BUSYBOX, IMAGE);

    @TempDir private Path directory;
    @TempDir private Path buildContext;
    private ExtensionContext context;

    @RegisterExtension final BeforeEachCallback remember = current -> context = current;

    private Path engine() {
        return directory.resolve("engine");
    }

    @AfterEach
    void remove() {
        EmbeddedEngine.remove(engine());
    }

    @Test
    void onlyTheNewLayersLeaveOverlay2() throws Exception {
        copiesOnlyNewLayers(
                TestDockerEngine.docker(context), TestEngine.settings(engine(), List.of("node-1")));
    }

    @Test
    void onlyTheNewLayersLeaveTheContainerdStore() throws Exception {
        copiesOnlyNewLayers(
                TestDockerEngine.dockerOnContainerdStore(context),
                EngineSettings.of(engine(), List.of("node-1"))
                        .withPrograms(NewestEngines.PROGRAMS));
    }

    private void copiesOnlyNewLayers(TestDockerEngine dockerd, EngineSettings settings)
            throws Exception {
        new EmbeddedEngine(settings).start(_ -> {});
        var range = EmbeddedEngine.podRange(engine()).toString();
        var client =
                EmbeddedEngine.client(engine(), "node-1", directory.resolve("logs"), range, true);
        try (var runtime = CriRuntime.connect(client);
                var docker = new OuterEngine(dockerd.address())) {
            var importer = new LocalImageImporter(docker, runtime, engine());
            for (var version : List.of("1", "2", "3")) {
                shell(dockerd, BUILD, version);
                if (version.equals("3")) {
                    new ImageArchiveImporter(engine()).load(docker, IMAGE);
                } else {
                    assertThat(importer.sync(IMAGE, () -> {})).isNull();
                }
                assertThat(inImage(dockerd, "cat same link caf*; wc -c <large; find . -name wget"))
                        .containsExactly(version, version, version, "20000000");
            }
        }
        assertThat(
                        shell(
                                dockerd,
                                "docker events --since 1 --until $(($(date +%s) + 1)) -f"
                                        + " event=save"))
                .as("only the first copy exports the whole image")
                .hasSize(1);
        assertThat(shell(dockerd, "docker ps -aq -f label=kaptan.dev/image-reader")).isEmpty();
    }

    private List<String> inImage(TestDockerEngine dockerd, String script) {
        var ctr = String.join(" ", EmbeddedEngine.ctrCommand(engine()));
        return shell(
                dockerd,
                """
                root=$(mktemp -d -p %s); $1 images mount docker.io/library/%s $root >/dev/null
                trap "cd /; $1 images unmount --rm $root >/dev/null" EXIT
                cd $root; %s
                """
                        .formatted(directory, IMAGE, script),
                ctr);
    }

    private List<String> shell(TestDockerEngine dockerd, String script, String... arguments) {
        var command =
                new ArrayList<>(List.of("sh", "-ec", "cd $0; " + script, buildContext.toString()));
        command.addAll(List.of(arguments));
        var result =
                Program.of(command).environment(Map.of("DOCKER_HOST", dockerd.address())).run();
        assertThat(result.succeeded()).as(String.join("\n", result.lines())).isTrue();
        return result.lines();
    }
}
