package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IptablesCleanerTest {

    @Test
    void tokenizesQuotedIptablesOutput() {
        assertThat(
                        IptablesCleaner.tokenize(
                                "CNI-HOSTPORT-DNAT -p tcp -m comment --comment \"dnat name:"
                                        + " \\\"kaptan-node-1\\\" id: \\\"ab\\\"\" -j CNI-DN-1"))
                .containsExactly(
                        "CNI-HOSTPORT-DNAT",
                        "-p",
                        "tcp",
                        "-m",
                        "comment",
                        "--comment",
                        "dnat name: \"kaptan-node-1\" id: \"ab\"",
                        "-j",
                        "CNI-DN-1");
    }
}
