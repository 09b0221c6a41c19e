package dev.kaptan.api.engine.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdentityLeaseTest {

    @Test
    void isNamedAfterTheHashOfItsHost() {
        assertThat(IdentityLease.nameOn("host")).isEqualTo("apiserver-dd6egxogzxmivwqge6rcnj6rwi");
    }
}
