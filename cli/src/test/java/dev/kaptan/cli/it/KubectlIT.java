package dev.kaptan.cli.it;

@NeedsEngine
class KubectlIT extends KubectlScenario {

    KubectlIT() {
        super(StoreBackend.OURS);
    }
}
