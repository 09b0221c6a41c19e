package dev.kaptan.cli.it;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/** Runs the crash recovery scenario on etcd 3.5 over mutual TLS. */
@Tag("nightly")
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.RealEtcd#installed",
        disabledReason = "needs etcd 3.5; tools/install-test-tools installs it")
class RecoveryOnEtcdIT extends RecoveryScenario {

    RecoveryOnEtcdIT() {
        super(StoreBackend.ETCD);
    }
}
