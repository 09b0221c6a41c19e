package dev.kaptan.standalone.supervisor.install;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.Platform;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the command lines of Kaptan's JVMs. */
record JvmCommandLineBuilder(Installation installation) implements CommandLineBuilder {

    /** Prefixes of the few jars that a helper needs, such as the supervisor. */
    private static final List<String> HELPER_JARS =
            List.of(
                    "kaptan-standalone",
                    "kaptan-cli-",
                    "kaptan-linux",
                    "kaptan-container-runtime",
                    "kaptan-cluster",
                    "kaptan-api-model",
                    "kaptan-component-helpers",
                    "kaptan-component-base",
                    "snakeyaml-engine-");

    /** A suite ends before the optimizing compiler, or compiling ahead of need, would pay off. */
    private static final List<String> TEST_SERVER_OPTIONS =
            List.of(
                    "-XX:+UseSerialGC",
                    "-Xms256m",
                    "-XX:MetaspaceSize=192m",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-AOTReplayTraining");

    @Override
    public Path program() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    @Override
    public List<String> cluster(List<String> properties) throws IOException {
        // The cluster's process starts the agents of further nodes from the same installation.
        var options = new ArrayList<>(properties);
        options.addAll(installationProperties());
        return withAotCache(options, MAIN_CLASS);
    }

    /** Returns the options from which a JVM gets {@link Installation#current}. */
    List<String> installationProperties() {
        return List.of(
                "-Dkaptan.home=" + installation.home(),
                "-Dkaptan.checkout=" + Objects.toString(installation.checkout(), ""));
    }

    @Override
    public List<String> heapOptions(long limit, long stored) {
        return HeapOptions.of(limit, stored);
    }

    /** It uses the AOT cache if a cluster has created it, which takes longer than most suites. */
    @Override
    public List<String> testServer(List<String> properties, String mainClass) throws IOException {
        var options = new ArrayList<>(TEST_SERVER_OPTIONS);
        options.addAll(properties);
        return withAotCache(options, mainClass);
    }

    private List<String> withAotCache(List<String> options, String mainClass) throws IOException {
        var cache = new AotCache(installation);
        if (!cache.validate()) {
            return command(options, classPath(Stream.of("*")), mainClass);
        }
        return command(
                Stream.concat(options.stream(), cache.jvmOptions().stream()).toList(),
                cache.classPathArgument(),
                mainClass);
    }

    /** Returns a command line up to and including the main class. */
    List<String> command(List<String> extraOptions, String classPath, String mainClass) {
        var command = new ArrayList<>(List.of(program().toString()));
        command.addAll(commonOptions());
        // Stops each Spring context from reconfiguring the shared logging system.
        command.add("-Dorg.springframework.boot.logging.LoggingSystem=none");
        if (Platform.current().isContainerHost()) {
            command.add("-XX:TrimNativeHeapInterval=60000"); // needs glibc
        }
        command.add("-XX:TieredStopAtLevel=" + System.getenv().getOrDefault("KAPTAN_TIERED", "4"));
        command.addAll(extraOptions);
        command.addAll(List.of("-cp", classPath, mainClass));
        return command;
    }

    /** Reads the argument file that the service image also has. */
    private static List<String> commonOptions() {
        try (var file =
                Objects.requireNonNull(
                        JvmCommandLineBuilder.class.getResourceAsStream("jvm.options"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("-"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a class path of files in {@code lib}. The JDK uses the first name resolver on it,
     * which must be the command's, not dnsjava's.
     */
    String classPath(Stream<String> names) {
        var jars = Objects.requireNonNullElse(installation.lib().toFile().list(), new String[0]);
        return Stream.concat(
                        Stream.of(jars).filter(jar -> jar.startsWith("kaptan-cli-")).sorted(),
                        names)
                .distinct()
                .map(jar -> installation.lib() + File.separator + jar)
                .collect(Collectors.joining(File.pathSeparator));
    }

    @Override
    public List<String> helper(String mainClass) throws IOException {
        var classPath =
                DataDirectoryLayout.children(installation.lib()).stream()
                        .filter(jar -> HELPER_JARS.stream().anyMatch(jar::startsWith))
                        .map(jar -> installation.lib().resolve(jar).toString())
                        .collect(Collectors.joining(File.pathSeparator));
        return List.of(
                program().toString(),
                "-XX:+UseSerialGC",
                "-Xms4m",
                "-Xmx512m",
                "-Xss256k",
                "-Xint",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath,
                mainClass);
    }
}
