package dev.kaptan.agent.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

class SysctlAllowlistTest {

    private static final SysctlAllowlist SAFE_ONLY = new SysctlAllowlist(List.of());
    private static final SysctlAllowlist SOME =
            new SysctlAllowlist(List.of("kernel.msg*", "net/core/somaxconn"));

    private static Pod pod(String sysctl, boolean hostNamespaces) {
        return new PodBuilder()
                .withNewSpec()
                .withHostNetwork(hostNamespaces)
                .withHostIPC(hostNamespaces)
                .withNewSecurityContext()
                .addNewSysctl(sysctl, "1")
                .endSecurityContext()
                .endSpec()
                .build();
    }

    @Test
    void allowsSafeSysctlsWithEitherSeparator() {
        assertThat(SAFE_ONLY.rejectionMessage(pod("net.ipv4.tcp_syncookies", false))).isNull();
        assertThat(SAFE_ONLY.rejectionMessage(pod("net/ipv4/tcp_syncookies", false))).isNull();
    }

    @Test
    void rejectsUnsafeSysctlsUnlessTheNodeAllowsThem() {
        assertThat(SAFE_ONLY.rejectionMessage(pod("kernel.msgmax", false)))
                .isEqualTo("forbidden sysctl: \"kernel.msgmax\" not allowlisted");
        assertThat(SOME.rejectionMessage(pod("kernel.msgmax", false))).isNull();
        assertThat(SOME.rejectionMessage(pod("net.core.somaxconn", false))).isNull();
        assertThat(SOME.rejectionMessage(pod("net.core.somaxconn2", false)))
                .endsWith("not allowlisted");
    }

    @Test
    void rejectsSysctlsThatWouldChangeTheHost() {
        assertThat(SAFE_ONLY.rejectionMessage(pod("net.ipv4.tcp_syncookies", true)))
                .endsWith("not allowed with host net enabled");
        assertThat(SOME.rejectionMessage(pod("kernel.msgmax", true)))
                .endsWith("not allowed with host ipc enabled");
    }

    @Test
    void recognizesSysctlsThatAreNotNamespaced() {
        assertThat(List.of("net.*", "kernel.sem", "fs.mqueue.*"))
                .allMatch(SysctlAllowlist::isNamespaced);
        assertThat(List.of("kernel.*", "vm.swappiness", "*"))
                .noneMatch(SysctlAllowlist::isNamespaced);
    }
}
