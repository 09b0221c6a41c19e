package dev.kaptan.standalone.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class DiskReserveTest {
    @TempDir Path directory;

    @Test
    void warnsIfPodsLackSpaceOnceTheReserveIsAllocated() throws IOException {
        var reserve = new DiskReserve(directory);
        assertThat(reserve.pressureWarning(1279L << 20)).contains("only 1279 MiB", "DiskPressure");
        assertThat(reserve.pressureWarning(1280L << 20)).isNull();

        var slices = Files.createDirectories(new DataDirectoryLayout(directory).reserve());
        for (int i = 0; i < DiskReserve.SLICES; i++) {
            Files.createFile(slices.resolve(Integer.toString(i)));
        }
        assertThat(reserve.pressureWarning(1023L << 20)).isNotNull();
        assertThat(reserve.pressureWarning(1024L << 20)).isNull();
    }

    @Test
    void aFullDiskOrQuotaIsNotReportedAsAMissingPermission() {
        for (var reason : List.of("No space left on device", "Disk quota exceeded")) {
            for (var failure :
                    List.of(new IOException(reason), new FileSystemException("a", null, reason))) {
                assertThat(DataDirectoryMarker.unwritableMessage(Path.of("data"), failure))
                        .contains(reason + "): free space");
            }
        }
    }

    @Test
    void simulatedPodsNeedNoSpace() throws IOException {
        Files.writeString(directory.resolve(ClusterMetadata.NAME), "engine: simulated\n");
        assertThat(new DiskReserve(directory).pressureWarning(0)).isNull();
    }
}
