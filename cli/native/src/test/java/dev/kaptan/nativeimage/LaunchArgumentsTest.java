package dev.kaptan.nativeimage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.supervisor.install.CommandLineBuilder;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

@Tag("integration")
class LaunchArgumentsTest {

    private static final CommandLineBuilder COMMANDS =
            new Installation(Path.of("/opt"), null, Path.of("/opt/kaptan")).commandLines();

    private static LaunchArguments parse(List<String> command, String... arguments) {
        return LaunchArguments.parse(
                Stream.concat(command.stream().skip(1), Stream.of(arguments)).toList());
    }

    @Test
    void readsTheCommandLineOfACluster() throws IOException {
        var command = new ArrayList<>(COMMANDS.cluster(List.of("-Dkaptan.log=/my data/a=b")));
        command.addAll(1, COMMANDS.heapOptions(1L << 30, 0));

        var launch = parse(command, "run", "--nodes=2");

        assertThat(launch.program()).isEqualTo(LaunchArguments.Program.CLI);
        assertThat(launch.properties()).isEqualTo(Map.of("kaptan.log", "/my data/a=b"));
        assertThat(launch.heap()).containsEntry("MaxHeapSize", 1L << 30).containsKey("MaxNewSize");
        assertThat(launch.arguments()).containsExactly("run", "--nodes=2");
    }

    @Test
    void theSupervisorKeepsTheOptionsOfItsChild() throws IOException {
        var launch =
                parse(
                        COMMANDS.helper(CommandLineBuilder.SUPERVISOR_CLASS),
                        "--",
                        "/opt/kaptan",
                        "-Da=b",
                        CommandLineBuilder.MAIN_CLASS);

        assertThat(launch.program()).isEqualTo(LaunchArguments.Program.SUPERVISOR);
        assertThat(launch.properties()).isEmpty();
        assertThat(launch.arguments()).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"explore -- java -Xmx64m -Da=b dev.kaptan.cli.Main", "-Xmx64m up", "-Da=b"})
    void aUsersCommandLineIsLeftAsItIs(String line) {
        var launch = LaunchArguments.parse(List.of(line.split(" ")));

        assertThat(launch.arguments()).containsExactly(line.split(" "));
        assertThat(launch.heap()).isEmpty();
    }
}
