package dev.kaptan.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

@EnabledOnOs(OS.LINUX)
class CFunctionTest {

    private static final int ENOENT = 2;
    private static final int EBADF = 9;
    private static final int READ_WRITE = 2;

    @Test
    void aFailureIsTheNegatedErrno() {
        assertThat(CFunction.OPEN.call("/no/such/file", 0)).isEqualTo(-ENOENT);
        assertThat(CFunction.LSEEK.call(-1, 0, 0)).isEqualTo(-EBADF);
        assertThat(CFunction.EXECV.call("/no/such/file", new String[] {"a", "b"}))
                .isEqualTo(-ENOENT);
    }

    @Test
    void passesAndReturnsNumbersBeyond32Bits(@TempDir Path directory) throws IOException {
        long size = (5L << 30) + 1;
        var file = Files.createFile(directory.resolve("sparse"));
        long descriptor = CFunction.OPEN.call(file.toString(), READ_WRITE);
        try {
            assertThat(CFunction.FTRUNCATE.call(descriptor, size)).isZero();
            assertThat(CFunction.LSEEK.call(descriptor, 0, 2)).isEqualTo(size);
        } finally {
            CFunction.CLOSE.call(descriptor);
        }
    }
}
