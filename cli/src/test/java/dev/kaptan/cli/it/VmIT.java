package dev.kaptan.cli.it;

import dev.kaptan.testing.TestParts;
import dev.kaptan.testing.VmScripts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

/** Runs the scripts of {@code testing/vm}. Each line is a shard. */
@Tag("nightly")
class VmIT {

    static Stream<String> commands() {
        return TestParts.select(
                List.of(
                        "contract cri.CriRuntimeIT",
                        "contract cri.CriIsolationIT",
                        "contract docker.DockerRuntimeIT",
                        "contract docker.DockerIsolationIT",
                        "cluster --engine embedded",
                        "cluster --engine docker qos",
                        "without-root systemd",
                        "without-root cpu-only",
                        "security-module apparmor embedded",
                        "security-module apparmor docker",
                        "security-module apparmor user",
                        "security-module selinux embedded",
                        "security-module selinux docker"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void passesOnCgroupV2WithSystemd(String command) {
        var words = command.split(" ", 2);
        VmScripts.run(words[0], words[1].split(" "));
    }
}
