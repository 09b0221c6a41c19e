package dev.kaptan.robustness.contract;

import org.junit.jupiter.api.Tag;

@Tag("robustness")
class OneInstanceContractIT extends PostgresContract {

    OneInstanceContractIT() {
        super(1);
    }
}
