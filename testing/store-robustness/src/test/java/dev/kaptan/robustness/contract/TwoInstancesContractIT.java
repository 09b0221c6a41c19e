package dev.kaptan.robustness.contract;

import org.junit.jupiter.api.Tag;

/** Runs the contract against the last-started of two instances, which is not the leader. */
@Tag("nightly")
class TwoInstancesContractIT extends PostgresContract {

    TwoInstancesContractIT() {
        super(2);
    }
}
