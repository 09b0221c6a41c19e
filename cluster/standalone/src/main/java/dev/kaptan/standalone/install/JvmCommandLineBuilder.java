package dev.kaptan.standalone.install;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.Platform;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the command lines of a cluster's JVM and of its supervisor. */
public record JvmCommandLineBuilder(Installation installation) {

    /** The main class of the CLI and of the cluster's JVM. */
    public static final String MAIN_CLASS = "dev.kaptan.cli.Main";

    /** The main class of the supervisor process. */
    public static final String SUPERVISOR_CLASS = "dev.kaptan.standalone.supervisor.SupervisorMain";

    /** Prefixes of the few jars that the supervisor needs to use the data directory. */
    private static final List<String> SUPERVISOR_JARS =
            List.of(
                    "kaptan-standalone",
                    "kaptan-cluster",
                    "kaptan-api-model",
                    "kaptan-helpers",
                    "kaptan-support",
                    "snakeyaml-engine-");

    private static final List<String> OPTIONS =
            List.of(
                    "-XX:+UseCompactObjectHeaders",
                    "-Xss512k",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-XX:-UsePerfData",
                    // Reduce inlining, which halves the C2 compiler's CPU time without slowing the
                    // code.
                    "-XX:MaxInlineLevel=6",
                    "-XX:FreqInlineSize=80",
                    "-XX:InlineSmallCode=800",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    // Disable key stretching, which takes 10% of startup time and is useless for
                    // in-memory key stores.
                    "-Dkeystore.pkcs12.keyPbeIterationCount=1",
                    "-Dfile.encoding=UTF-8",
                    // Jetty enumerates all locales when it starts. Without CLDR's there are few.
                    "-Djava.locale.providers=SPI",
                    "-Djava.awt.headless=true",
                    // Allows Basic authentication at an HTTP proxy.
                    "-Djdk.http.auth.tunneling.disabledSchemes=",
                    // Stop each Spring context from reconfiguring the shared logging system.
                    "-Dorg.springframework.boot.logging.LoggingSystem=none");

    /** Returns the command line up to and including the main class, without {@link HeapOptions}. */
    public List<String> command(List<String> extraOptions) {
        return command(extraOptions, MAIN_CLASS);
    }

    /** Like {@link #command(List)}, for another program that can use the {@link AotCache}. */
    public List<String> command(List<String> extraOptions, String mainClass) {
        var command = new ArrayList<>(List.of(java().toString()));
        command.addAll(OPTIONS);
        if (Platform.current().isContainerHost()) {
            command.add("-XX:TrimNativeHeapInterval=60000"); // needs glibc
        }
        command.add("-XX:TieredStopAtLevel=" + System.getenv().getOrDefault("KAPTAN_TIERED", "4"));
        command.addAll(extraOptions);
        command.addAll(List.of("-cp", classPath(), mainClass));
        return command;
    }

    /**
     * The JDK uses the first name resolver on the class path. It must be the store's, not
     * dnsjava's.
     */
    private String classPath() {
        var jars = Objects.requireNonNullElse(installation.lib().toFile().list(), new String[0]);
        return Stream.concat(
                        Stream.of(jars)
                                .filter(jar -> jar.startsWith("kaptan-state-service-"))
                                .sorted(),
                        Stream.of("*"))
                .map(jar -> installation.lib() + File.separator + jar)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns the supervisor's command line up to and including its main class. */
    public List<String> supervisorCommand() throws IOException {
        var classPath =
                DataDirectoryLayout.children(installation.lib()).stream()
                        .filter(jar -> SUPERVISOR_JARS.stream().anyMatch(jar::startsWith))
                        .map(jar -> installation.lib().resolve(jar).toString())
                        .collect(Collectors.joining(File.pathSeparator));
        return List.of(
                java().toString(),
                "-XX:+UseSerialGC",
                "-Xms4m",
                "-Xmx32m",
                "-Xss256k",
                "-Xint",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath,
                SUPERVISOR_CLASS);
    }

    public static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }
}
