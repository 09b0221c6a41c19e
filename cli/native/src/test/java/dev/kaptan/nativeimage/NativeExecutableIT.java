package dev.kaptan.nativeimage;

import static dev.kaptan.testing.Polling.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.supervisor.install.CommandLineBuilder;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Uses a lone copy of the executable. {@code -P native} builds it. */
@Tag("nightly")
@EnabledIf(value = "isBuilt", disabledReason = "needs the executable")
class NativeExecutableIT {

    private static final Path BUILT =
            Path.of(System.getenv().getOrDefault("KAPTAN_DIST", "target/kaptan"), "bin/kaptan");

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Path JVM = Path.of("../target/kaptan/bin/kaptan").toAbsolutePath();

    @TempDir Path home;
    private Path executable;
    private Path data;

    static boolean isBuilt() {
        return Files.exists(BUILT);
    }

    @BeforeEach
    void install() throws IOException {

        executable = Files.createDirectory(home.resolve("my tools")).resolve("kaptan");
        Files.copy(BUILT, executable, StandardCopyOption.COPY_ATTRIBUTES);
        data = home.resolve("data");
    }

    @AfterEach
    void reset() {
        run(executable, "reset");
    }

    private ExternalCommand.Result run(Path program, String... arguments) {
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data-dir", data.toString()));
        return ExternalCommand.of(command.toArray(String[]::new))
                .with(
                        Map.of(
                                "HOME",
                                home.toString(),
                                "KAPTAN_NO_AOT",
                                "yes",
                                "JAVA_HOME",
                                program.equals(JVM) ? System.getProperty("java.home") : "/none"))
                .run(TIMEOUT);
    }

    private ExternalCommand.Result up(Path program, String... options) {
        var ports =
                Stream.of(
                        "up",
                        "--engine=simulated",
                        "--port=" + FreePort.any(),
                        "--state-port=" + FreePort.any());
        return run(program, Stream.concat(ports, Stream.of(options)).toArray(String[]::new));
    }

    private ExternalCommand kubectl(String arguments) {
        return ExternalCommand.of(("kubectl " + arguments).split(" "))
                .with(Map.of("KUBECONFIG", data.resolve("kubeconfig").toString()));
    }

    private String get(String arguments) {
        return kubectl(arguments).run(TIMEOUT).orThrow();
    }

    private ProcessHandle process(String name) throws IOException {
        var pid = Files.readString(data.resolve("run/" + name + ".pid")).strip();
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    @Test
    void everyProcessOfAClusterIsTheExecutable() throws IOException {
        assertThat(up(executable).orThrow()).contains("1 of 1 nodes ready");
        get("create deployment web --image=nginx --replicas=3");
        get("rollout status deployment/web");

        for (var name : List.of("supervisor", "kaptan")) {
            assertThat(process(name).info().command()).hasValue(executable.toRealPath().toString());
        }
        assertThat(get("get --raw /metrics")).contains("apiserver_request_total");
        assertThat(get("get --raw /ui/")).contains("<html");
        assertThat(get("get --raw /swagger-ui/swagger-ui-bundle.js")).contains("SwaggerUIBundle");
        assertThat(run(executable, "status").orThrow()).contains("node-1 Ready");
        assertThat(data.resolve("logs/stdout.log")).content().doesNotContain("Error", "Exception");
    }

    @Test
    void aClusterMovesBetweenTheFormsWithARestart() throws IOException {
        up(executable).orThrow();
        get("create secret generic first --from-literal=form=native");

        run(JVM, "restart").orThrow();
        assertThat(process("kaptan").info().command().orElseThrow()).endsWith("/java");
        get("create secret generic second --from-literal=form=jvm");

        run(executable, "restart").orThrow();
        assertThat(process("kaptan").info().command()).hasValue(executable.toRealPath().toString());
        assertThat(get("get secrets -o jsonpath={..form}")).isEqualTo("bmF0aXZl anZt");
    }

    @Test
    void aProcessThatRunsOutOfHeapRestartsWithEveryAcknowledgedWrite() throws IOException {
        up(executable).orThrow();
        kubectl("create --validate=false -f -").withInput(largeObject()).run(TIMEOUT).orThrow();
        run(executable, "down").orThrow();
        // Kaptan's limits protect every heap size that --memory accepts, so this one is smaller.
        var supervisor =
                ExternalCommand.of(
                        executable.toString(),
                        CommandLineBuilder.SUPERVISOR_CLASS,
                        data.toString(),
                        "run",
                        "--",
                        executable.toString(),
                        "-Xmx40m",
                        "-Xmn4m",
                        CommandLineBuilder.MAIN_CLASS);
        try (var _ = supervisor.start()) {
            await(TIMEOUT)
                    .until(() -> kubectl("create configmap kept").run(TIMEOUT).exitCode() == 0);
            var exhausted = process("kaptan");

            // Limits refuse large bodies and many connections, so a small request does it.
            kubectl("patch podtemplate before -p {\"template\":{\"spec\":{\"hostname\":\"a\"}}}")
                    .run(TIMEOUT);

            await(TIMEOUT).until(() -> !exhausted.isAlive());
            await(TIMEOUT).until(() -> kubectl("get configmap kept").run(TIMEOUT).exitCode() == 0);
            assertThat(run(executable, "status").output()).contains("restarts 1", "memory");
            assertThat(get("get --raw /api/v1/namespaces/default/podtemplates/before"))
                    .contains("args");
        }
    }

    /**
     * Returns an object that no controller reads, and that takes 20 times its size when decoded.
     */
    private static String largeObject() {
        return """
        {"apiVersion":"v1","kind":"PodTemplate","metadata":{"name":"before"},
        "template":{"spec":{"containers":[{"name":"a","image":"a","args":[%s"a"]}]}}}
        """
                .formatted("\"a\",".repeat(300_000));
    }

    @Test
    void pluginsAreRefusedInOneLine() {
        var result = up(executable, "--plugins", home.toString());

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors().lines())
                .singleElement()
                .asString()
                .contains("cannot load plugins", "Java archive");
    }

    @Test
    void theUsersArgumentsAreNotTakenForOptionsOfTheRuntime() {
        assertThat(run(executable, "version", "-Xmx1m").errors()).contains("-Xmx1m");
    }
}
