package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cri.api.Cri.Signal;
import dev.kaptan.runtime.ContainerRuntimeException;

import org.junit.jupiter.api.Test;

class StopSignalTest {

    @Test
    void mapsNamesToCriSignals() {
        assertThat(CriContainerConfigFactory.signal("SIGTERM").getNumber()).isEqualTo(23);
        assertThat(CriContainerConfigFactory.signal("SIGUSR1").getNumber()).isEqualTo(29);
        assertThat(CriContainerConfigFactory.signal("SIGRTMIN+3")).isEqualTo(Signal.SIGRTMINPLUS3);
        assertThat(CriContainerConfigFactory.signal("SIGRTMAX-14").getNumber()).isEqualTo(51);
        assertThat(CriContainerConfigFactory.signal("SIGRTMAX").getNumber()).isEqualTo(65);
    }

    @Test
    void rejectsUnknownSignals() {
        assertThatThrownBy(() -> CriContainerConfigFactory.signal("SIGNONE"))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessage("there is no stop signal SIGNONE");
    }
}
