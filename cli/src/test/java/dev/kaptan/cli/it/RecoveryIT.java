package dev.kaptan.cli.it;

import org.junit.jupiter.api.Tag;

@NeedsEngine
@Tag("nightly")
class RecoveryIT extends RecoveryScenario {

    RecoveryIT() {
        super(StoreBackend.OURS);
    }
}
