package dev.kaptan.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import picocli.CommandLine;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

class EtcdOptionsTest {

    @Test
    void acceptsACaWithoutAClientCertificate() {
        assertThat(endpoints("--etcd-servers=https://a:1,https://b:2 --etcd-cafile=/ca"))
                .isEqualTo(
                        new StoreEndpoints(
                                List.of(URI.create("https://a:1"), URI.create("https://b:2")),
                                new StoreEndpoints.Tls(Path.of("/ca"), null)));
        assertThat(endpoints("")).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--etcd-cafile=/ca|--etcd-cafile, --etcd-certfile and --etcd-keyfile require"
                        + " --etcd-servers",
                "--etcd-servers=https://a:1 --etcd-cafile=/ca --etcd-certfile=/crt|the client's"
                    + " certificate has no key: specify both, or neither if the store requires no"
                    + " certificate",
                "--etcd-servers=https://a:1 --etcd-certfile=/crt --etcd-keyfile=/key|a client"
                    + " certificate requires TLS, which also needs the CA of the servers: specify"
                    + " it too, or no files for plain HTTP",
            })
    void rejectsInconsistentFlags(String options, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> endpoints(options))
                .withMessage(message);
    }

    private static @Nullable StoreEndpoints endpoints(String options) {
        var args = options.isEmpty() ? new String[0] : options.split(" ");
        var spec = new ConfigFlags().transform(CommandLine.Model.CommandSpec.create());
        new CommandLine(spec).parseArgs(args);
        return EtcdOptions.endpoints(ClusterConfig.DEFAULTS.with(ConfigFlags.specifiedFlags(spec)));
    }
}
