package dev.kaptan.robustness.contract;

import org.junit.jupiter.api.Tag;

@Tag("nightly")
class OneInstanceContractIT extends PostgresContract {

    OneInstanceContractIT() {
        super(1);
    }
}
