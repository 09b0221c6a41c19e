package dev.kaptan.cli.it;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Runs the same scenario on etcd 3.5 over mutual TLS, to show that the gateway behaves the same.
 */
@Tag("nightly")
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.RealEtcd#installed",
        disabledReason = "needs etcd 3.5; tools/install-test-tools installs it")
class KubectlOnEtcdIT extends KubectlScenario {

    KubectlOnEtcdIT() {
        super(StoreBackend.ETCD);
    }
}
