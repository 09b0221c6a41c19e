package dev.kaptan.cli.cluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

import java.io.IOException;
import java.util.List;

/** Shows that the contract describes kube-apiserver. */
@Tag("integration")
@EnabledIf(
        value = "dev.kaptan.cli.cluster.UpstreamProcess#installed",
        disabledReason = "needs Kubernetes' programs; tools/install-test-tools installs them")
class UpstreamHandlerChainTest extends KubeApiServerProgram {

    @Override
    List<String> command(FreePorts ports) throws IOException {
        var etcd =
                System.getenv()
                        .getOrDefault("KAPTAN_ETCD_BIN", "/usr/local/lib/kaptan-test/etcd-3.5");
        var url = "http://127.0.0.1:" + ports.state();
        launch(
                List.of(
                        etcd + "/etcd",
                        "--unsafe-no-fsync",
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=http://127.0.0.1:0"));
        return List.of(
                UpstreamProcess.binary("kube-apiserver").toString(),
                "--etcd-servers=" + url,
                "--endpoint-reconciler-type=none");
    }
}
