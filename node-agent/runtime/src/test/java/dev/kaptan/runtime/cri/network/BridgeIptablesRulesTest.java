package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.address.Cidr;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

class BridgeIptablesRulesTest {

    @TempDir Path directory;

    /** Remembers the rules that it is told to insert, and cannot do so while there is "locked". */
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

    /** On a new machine the engine that brings the command is still being fetched. */
    @Test
    void whatCannotBeSetYetIsSetByTheNextCall() throws IOException {
        var iptables = directory.resolve("iptables");
        var rules =
                new BridgeIptablesRules(
                        new CniSettings.Bridge(
                                directory,
                                directory,
                                "br0",
                                Cidr.parse("10.244.0.0/16"),
                                iptables));
        rules.keep();
        Files.writeString(iptables, COMMAND);
        Files.setPosixFilePermissions(iptables, PosixFilePermissions.fromString("rwx------"));
        var locked = Files.createFile(directory.resolve("locked"));
        rules.keep();
        assertThat(rules()).isEmpty();
        Files.delete(locked);
        rules.keep();
        rules.keep();
        assertThat(rules())
                .containsExactly(
                        "FORWARD -i br0 -j ACCEPT",
                        "FORWARD -o br0 -j ACCEPT",
                        "POSTROUTING -s 10.244.0.0/16 ! -o br0 -j MASQUERADE");
    }
}
