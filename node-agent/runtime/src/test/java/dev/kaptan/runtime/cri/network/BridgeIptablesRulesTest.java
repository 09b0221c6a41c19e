package dev.kaptan.runtime.cri.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.address.PodCidrs;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

class BridgeIptablesRulesTest {

    @TempDir Path directory;

    /** A fake iptables that records inserted rules, and fails while the file "locked" exists. */
    private static final String COMMAND =
            """
            #!/bin/sh
            cd "$(dirname "$0")" && shift 3
            action=$1; shift
            case $action in
                -C) grep -qxF -e "$*" rules ;;
                -I) [ ! -e locked ] && echo "$*" >> rules ;;
            esac
            """;

    private List<String> rules() throws IOException {
        var file = directory.resolve("rules");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /** On a new host, the engine that provides the command is still being downloaded. */
    @Test
    void retriesFailedRulesOnTheNextCall() throws IOException {
        var iptables = directory.resolve("iptables");
        var rules =
                new BridgeIptablesRules(
                        new CniSettings.Bridge(
                                directory,
                                directory,
                                "br0",
                                PodCidrs.parse("10.244.0.0/16"),
                                iptables,
                                true,
                                null,
                                () -> {}),
                        IpPrefix.parse("10.244.0.0/16"));
        rules.ensurePeriodically();
        Files.writeString(iptables, COMMAND);
        Files.setPosixFilePermissions(iptables, PosixFilePermissions.fromString("rwx------"));
        var locked = Files.createFile(directory.resolve("locked"));
        rules.ensurePeriodically();
        assertThat(rules()).isEmpty();
        Files.delete(locked);
        rules.ensurePeriodically();
        rules.ensurePeriodically();
        assertThat(rules())
                .containsExactly(
                        "FORWARD -i br0 -j ACCEPT",
                        "FORWARD -o br0 -j ACCEPT",
                        "POSTROUTING -s 10.244.0.0/16 ! -o br0 -j MASQUERADE");
    }
}
