package dev.kaptan.cli.it;

import org.junit.jupiter.api.Tag;

@NeedsEngine
@Tag("extended")
class RecoveryIT extends RecoveryScenario {

    RecoveryIT() {
        super(StoreBackend.OURS);
    }
}
