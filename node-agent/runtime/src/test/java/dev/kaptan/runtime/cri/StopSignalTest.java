package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cri.api.Cri.Signal;
import dev.kaptan.runtime.RuntimeFailure;

import org.junit.jupiter.api.Test;

class StopSignalTest {

    @Test
    void isNumberedAsTheInterfaceDoes() {
        assertThat(ContainerRequest.signal("SIGTERM").getNumber()).isEqualTo(23);
        assertThat(ContainerRequest.signal("SIGUSR1").getNumber()).isEqualTo(29);
        assertThat(ContainerRequest.signal("SIGRTMIN+3")).isEqualTo(Signal.SIGRTMINPLUS3);
        assertThat(ContainerRequest.signal("SIGRTMAX-14").getNumber()).isEqualTo(51);
        assertThat(ContainerRequest.signal("SIGRTMAX").getNumber()).isEqualTo(65);
    }

    @Test
    void mustExist() {
        assertThatThrownBy(() -> ContainerRequest.signal("SIGNONE"))
                .isInstanceOf(RuntimeFailure.class)
                .hasMessage("there is no stop signal SIGNONE");
    }
}
