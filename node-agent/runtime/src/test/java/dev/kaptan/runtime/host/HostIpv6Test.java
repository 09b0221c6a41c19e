package dev.kaptan.runtime.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.UserException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

class HostIpv6Test {

    @Test
    void aHostWithoutIpv6IsTheUsersToFix(@TempDir Path emptyProc) {
        var host = new HostIpv6(emptyProc);

        assertThatThrownBy(host::requireEnabled)
                .isInstanceOf(UserException.class)
                .hasMessageContaining("disable_ipv6");
        assertThatThrownBy(() -> host.addressBeside("192.0.2.2"))
                .isInstanceOf(UserException.class)
                .hasMessageContaining("add one to the interface of 192.0.2.2");
    }
}
