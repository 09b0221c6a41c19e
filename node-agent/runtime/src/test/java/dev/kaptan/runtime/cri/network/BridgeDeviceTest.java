package dev.kaptan.runtime.cri.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.BridgeDevice;
import dev.kaptan.runtime.embedded.NeedsRoot;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;

@NeedsRoot
class BridgeDeviceTest {

    private final String name = "kt%x".formatted(ProcessHandle.current().pid());

    @AfterEach
    void remove() {
        BridgeDevice.remove(name);
    }

    @Test
    void aBridgeHasTheFirstAddressOfItsRangeAndKeepsItsHardwareAddress() throws Exception {
        assertThat(BridgeDevice.create(name, IpPrefix.parseOnePerFamily("198.19.64.0/18")))
                .isTrue();
        var bridge = NetworkInterface.getByName(name);
        assertThat(bridge.isUp()).isTrue();
        assertThat(bridge.supportsMulticast()).isTrue();
        assertThat(bridge.getInterfaceAddresses())
                .filteredOn(each -> each.getAddress().getHostAddress().equals("198.19.64.1"))
                .singleElement()
                .satisfies(each -> assertThat(each.getNetworkPrefixLength()).isEqualTo((short) 18));
        // NET_ADDR_SET in include/uapi/linux/netdevice.h: set explicitly, not inherited from a port
        assertThat(Files.readString(Path.of("/sys/class/net", name, "addr_assign_type")).strip())
                .isEqualTo("3");
        assertThat(BridgeDevice.create(name, IpPrefix.parseOnePerFamily("198.19.64.0/18")))
                .as("it is there")
                .isFalse();
        assertThat(BridgeDevice.remove(name)).isTrue();
        assertThat(NetworkInterface.getByName(name)).isNull();
        assertThat(BridgeDevice.remove(name)).isFalse();
    }
}
