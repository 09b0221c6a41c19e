package dev.kaptan.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.stream.Stream;

/** Runs the scripts of {@code testing/vm}, whose VM has cgroup v2 and systemd. */
public final class VmScripts {

    private static final Duration TIMEOUT = Duration.ofMinutes(19);

    private VmScripts() {}

    /** Fails the test if the script fails, and skips it if this host cannot start the VM. */
    public static void run(String script, String... arguments) {
        var check =
                "[ $(id -u) = 0 ] && type systemctl depmod cpio busybox dockerd apparmor_parser"
                        + " semodule";
        assumeTrue(
                ExternalCommand.of("bash", "-c", check).run(TIMEOUT).exitCode() == 0,
                "needs root and the packages that testing/vm/run names");
        var command = Stream.concat(Stream.of("testing/vm/" + script), Stream.of(arguments));
        System.out.println(
                ExternalCommand.of(command.toArray(String[]::new))
                        .in(SimulatedDesktop.ROOT)
                        .run(TIMEOUT)
                        .orThrow());
    }
}
