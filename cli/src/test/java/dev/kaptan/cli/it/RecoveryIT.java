package dev.kaptan.cli.it;

@NeedsEngine
class RecoveryIT extends RecoveryScenario {

    RecoveryIT() {
        super(StoreBackend.OURS);
    }
}
