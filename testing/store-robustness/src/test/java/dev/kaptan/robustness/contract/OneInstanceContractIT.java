package dev.kaptan.robustness.contract;

import org.junit.jupiter.api.Tag;

@Tag("proof")
class OneInstanceContractIT extends PostgresContract {

    OneInstanceContractIT() {
        super(1);
    }
}
