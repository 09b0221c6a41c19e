package dev.kaptan.standalone.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.testing.SharedRsaKeys;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;

@ExtendWith(SharedRsaKeys.class)
class StoreComponentTest {

    private @TempDir Path directory;

    private StoreComponent start(int members) {
        return start(members, 6443);
    }

    private StoreComponent start(int members, int port) {
        var options =
                new ClusterOptions(
                        directory,
                        port,
                        2379,
                        members,
                        1,
                        new NodeEngine.Docker("unused"),
                        ServiceNetwork.DEFAULT,
                        null);
        return new StoreComponent(
                ServiceSettings.of(options, new ClusterPki(directory, Clock.systemUTC())));
    }

    private void createExistingStore() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("state")).resolve("lock"));
    }

    @Test
    void aNewStoreStartsWithAllItsMembers() {
        assertThat(start(3).needsScaleUp()).isFalse();
        assertThat(new StoreTopology(directory).recorded()).isEqualTo(3);
    }

    @Test
    void anEmptyDirectoryIsNotAStore() throws IOException {
        Files.createDirectory(directory.resolve("state"));
        assertThat(start(3).needsScaleUp()).isFalse();
    }

    /** Regardless of which members had already written data. */
    @Test
    void anInterruptedFirstStartResumesWithAllMembers() throws IOException {
        start(3).needsScaleUp();
        createExistingStore();
        assertThat(start(3).needsScaleUp()).isFalse();
    }

    @Test
    void aStoreWithoutAMemberCountHasOneMemberAndScalesUp() throws IOException {
        createExistingStore();
        assertThat(start(1).needsScaleUp()).isFalse();
        assertThat(start(3).needsScaleUp()).isTrue();
    }

    /**
     * The count stays one until every member has joined, so that an interrupted scale-up resumes.
     */
    @Test
    void theMemberCountStaysOneUntilTheScaleUpCompletes() {
        start(1).needsScaleUp();
        assertThat(start(3).needsScaleUp()).isTrue();
        assertThat(start(3).needsScaleUp()).isTrue();
    }

    /** Members learn each other's addresses from the log, not only from their configuration. */
    @Test
    void aMultiMemberStoreStartsOnlyOnItsOriginalPorts() {
        start(3).needsScaleUp();
        assertThatThrownBy(() -> start(3, 7443).needsScaleUp())
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("on ports derived from --port 6443: start it with that");
        assertThat(start(3).needsScaleUp()).isFalse();
    }

    @Test
    void aSingleMemberStoreStartsOnAnyPortUntilScaledUp() {
        start(1).needsScaleUp();
        assertThat(start(1, 7443).needsScaleUp()).isFalse();
        assertThat(start(3, 8443).needsScaleUp()).isTrue();
    }

    @Test
    void aRestoredStoreStartsOnAnyPortOnce() {
        start(3).needsScaleUp();
        new StoreTopology(directory).record(3);
        assertThat(start(3, 7443).needsScaleUp()).isFalse();
        assertThatThrownBy(() -> start(3).needsScaleUp()).isInstanceOf(StartupException.class);
    }

    @Test
    void aMultiMemberStoreRejectsAnotherMemberCount() {
        start(3).needsScaleUp();
        assertThatThrownBy(() -> start(1).needsScaleUp())
                .isInstanceOf(StartupException.class)
                .hasMessageEndingWith("has 3 members: start it with --state-members 3");
        assertThatThrownBy(() -> start(5).needsScaleUp()).isInstanceOf(StartupException.class);
    }
}
