package dev.kaptan.standalone.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

class EtcdctlEndpointParserTest {

    @Test
    void defaultsToHttpsWhenTlsFilesAreGiven() {
        var args = List.of("10.0.0.1:2379", "store:2379", "[::1]:2379");
        assertThat(EtcdctlEndpointParser.of(args, true))
                .hasToString("[https://10.0.0.1:2379, https://store:2379, https://[::1]:2379]");
        assertThat(EtcdctlEndpointParser.of(args, false))
                .hasToString("[http://10.0.0.1:2379, http://store:2379, http://[::1]:2379]");
    }

    @Test
    void keepsAnExplicitScheme() {
        assertThat(EtcdctlEndpointParser.of(List.of("http://a:1"), true))
                .hasToString("[http://a:1]");
    }
}
