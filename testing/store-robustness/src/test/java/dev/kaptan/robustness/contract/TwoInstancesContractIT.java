package dev.kaptan.robustness.contract;

import org.junit.jupiter.api.Tag;

/** Asks the instance that was started last, which does not lead. */
@Tag("proof")
class TwoInstancesContractIT extends PostgresContract {

    TwoInstancesContractIT() {
        super(2);
    }
}
