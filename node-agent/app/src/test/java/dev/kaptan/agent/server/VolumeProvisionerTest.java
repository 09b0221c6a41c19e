package dev.kaptan.agent.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.config.EvictionProperties;
import dev.kaptan.agent.copy.ContainerPauser;
import dev.kaptan.agent.volume.VolumeDirectoryStore;
import dev.kaptan.runtime.ContainerFreezer;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

class VolumeProvisionerTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/volumes/new/content?volume",
                "/volumes/new/content?snapshot=",
                "/snapshots/new?volume"
            })
    void aSourceWithoutANameIsABadRequest(String target, @TempDir Path directory) {
        var eviction = new Binder().bindOrCreate("unset", EvictionProperties.class);

        var response =
                new VolumeProvisioner(
                                directory,
                                new VolumeDirectoryStore(directory),
                                eviction,
                                new ContainerPauser(List.of(directory), ContainerFreezer.NONE))
                        .handle("PUT", URI.create(target));

        assertThat(response.code()).isEqualTo(400);
    }
}
