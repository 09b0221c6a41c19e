package dev.kaptan.standalone.supervisor.install;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;

class AotCacheTest {

    @TempDir private Path home;
    private Installation installation;

    @BeforeEach
    void createACache() throws IOException {
        installation = new Installation(home, home);
        Files.createFile(Files.createDirectory(installation.lib()).resolve("a.jar"));
        var cache = new AotCache(installation);
        cache.prepareTraining("unused");
        cache.recordChecksum(Files.writeString(home.resolve("kaptan.aot"), "classes"));
        assertThat(commandLine()).contains("-XX:AOTCache=", "aot.classpath");
    }

    private String commandLine() throws IOException {
        return String.join(" ", installation.commandLines().cluster(List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kaptan.aot", "kaptan.aot.crc", "aot.classpath"})
    void aCacheWithAChangedByteIsNotUsedAndIsDueAgain(String name) throws IOException {
        var bytes = Files.readAllBytes(home.resolve(name));
        bytes[1] ^= (byte) 0x80;
        Files.write(home.resolve(name), bytes);

        assertThat(commandLine()).doesNotContain("-XX:AOTCache=", "aot.classpath");
        assertThat(StartupCache.CLUSTER.isCurrent(installation)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lib", "lib/a.jar"})
    void theCacheOfAnEarlierBuildIsNotUsed(String changed) throws IOException {
        Files.setLastModifiedTime(
                home.resolve(changed), FileTime.from(Instant.now().plusSeconds(1)));
        assertThat(commandLine()).doesNotContain("-XX:AOTCache=");
    }
}
