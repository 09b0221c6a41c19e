package dev.kaptan.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.Etcdctl.Release;
import dev.kaptan.state.node.StateNode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;

import java.nio.file.Path;

/**
 * Tests the etcdctl checks that read the service's metrics over HTTP. Uses plaintext because
 * neither etcdctl release uses the given CA or client certificate for metrics, so the check also
 * fails against etcd with TLS.
 */
@Tag("nightly")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdctlChecksIT {

    private ConfigurableApplicationContext service;

    @BeforeAll
    void start(@TempDir Path directory) {
        service =
                StateApplication.start(
                        "--server.port=0",
                        "--kaptan.state.allow-anonymous=true",
                        "--kaptan.state.listen=127.0.0.1:0",
                        "--kaptan.state.data-dir=" + directory);
    }

    @AfterAll
    void stop() {
        if (service != null) {
            service.close();
        }
    }

    /**
     * Uses the smallest load, 10,000 keys of 1 KiB. The check reads memory usage before and after.
     */
    @ParameterizedTest
    @EnumSource
    void passesCheckDatascale(Release release) throws Exception {
        release.assumeInstalled();
        var port = service.getBean(StateNode.class).port();
        var output =
                new Etcdctl(release, "--endpoints=127.0.0.1:" + port)
                        .run("check", "datascale", "--load=s");
        assertThat(output).contains("PASS: Approximate system memory used");
    }
}
