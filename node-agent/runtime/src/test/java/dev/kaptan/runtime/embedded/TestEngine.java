package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.service.Program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** Embedded engines for tests; their programs are fetched once per host. */
public final class TestEngine {

    private static final Path PROGRAMS =
            Path.of(System.getProperty("java.io.tmpdir"), "kaptan-test-engine");

    private TestEngine() {}

    public static EngineSettings settings(Path directory, List<String> nodes) {
        return EngineSettings.of(directory, nodes).withPrograms(PROGRAMS);
    }

    /** Loads an image from {@code docker save} output into a running engine. */
    public static void load(EngineSettings settings, byte[] archive) throws InterruptedException {
        var programs = new EngineInstaller(settings.programs(), line -> {}).programs();
        var socket = new EngineDirectoryLayout(settings.directory()).socket().toString();
        var command =
                List.of(
                        programs.ctr().toString(),
                        "-a",
                        socket,
                        "-n",
                        "k8s.io",
                        "images",
                        "import",
                        "-");
        var loaded = Program.of(command).input(archive).run();
        assertThat(loaded.succeeded()).as(loaded.reason()).isTrue();
    }

    /** Starts a stopped engine with a changed configuration file. */
    public static void startWithConfig(EngineSettings settings, UnaryOperator<String> change)
            throws IOException, InterruptedException {
        var files = new EngineDirectoryLayout(settings.directory());
        Files.writeString(files.config(), change.apply(Files.readString(files.config())));
        new ContainerdProcess(files)
                .start(
                        new EngineInstaller(settings.programs(), line -> {}).programs(),
                        System.getenv());
    }

    public static boolean canRun() {
        return "Linux".equals(System.getProperty("os.name"))
                && "root".equals(System.getProperty("user.name"));
    }
}
