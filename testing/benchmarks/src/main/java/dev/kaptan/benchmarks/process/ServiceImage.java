package dev.kaptan.benchmarks.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The files of the service image outside a container: this checkout's jars, the image's entrypoint,
 * and the AOT caches of its training.
 */
public final class ServiceImage {

    private static final Path DISTRIBUTION = Path.of("cli/target/kaptan").toAbsolutePath();
    private static final Path HOME = Path.of("testing/benchmarks/target/image").toAbsolutePath();
    private static final String TRAINING_SECONDS = "600";

    private ServiceImage() {}

    /** Runs the image's training, unless it has run since the last build. */
    public static ServiceImage trained() throws IOException, InterruptedException {
        var marker = HOME.resolve("trained");
        var built = Files.getLastModifiedTime(DISTRIBUTION.resolve("built"));
        if (!Files.exists(marker) || Files.getLastModifiedTime(marker).compareTo(built) < 0) {
            System.err.println("training the service image");
            DirectoryDeleter.delete(HOME);
            Files.createDirectories(HOME);
            for (var name : List.of("lib", "postgresql", "image")) {
                Files.createSymbolicLink(HOME.resolve(name), DISTRIBUTION.resolve(name));
            }
            LocalCommandRunner.run(script("service-training", List.of(TRAINING_SECONDS, "true")));
            Files.createFile(marker);
        }
        return new ServiceImage();
    }

    /** Returns the command of a container with these arguments. Its process becomes the JVM. */
    public List<String> command(List<String> arguments) {
        return script("service-entrypoint", arguments);
    }

    private static List<String> script(String name, List<String> arguments) {
        var java = Path.of(System.getProperty("java.home"), "bin");
        var path = "PATH=" + java + File.pathSeparator + System.getenv("PATH");
        var command =
                new ArrayList<>(
                        List.of("env", path, "sh", HOME.resolve("image/" + name).toString()));
        command.addAll(arguments);
        return command;
    }
}
