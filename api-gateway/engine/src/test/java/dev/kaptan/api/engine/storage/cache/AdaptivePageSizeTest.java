package dev.kaptan.api.engine.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;

import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;

class AdaptivePageSizeTest {

    private static List<Entry> page(int entries, int bytes) {
        return Collections.nCopies(entries, new Entry("k", new byte[bytes], 1, 1));
    }

    @Test
    void pagesOfSmallEntriesGrow() {
        assertThat(AdaptivePageSize.after(16, page(16, 1500))).isEqualTo(128);
        assertThat(AdaptivePageSize.after(128, page(128, 1500))).isEqualTo(500);
        assertThat(AdaptivePageSize.after(500, page(500, 0))).isEqualTo(500);
    }

    @Test
    void pagesOfLargeEntriesAreLimitedToAFewMegabytes() {
        assertThat(AdaptivePageSize.after(16, page(16, 1 << 20))).isEqualTo(4);
        assertThat(AdaptivePageSize.after(4, page(4, 1 << 20))).isEqualTo(4);
        assertThat(AdaptivePageSize.after(500, page(500, 10 << 20))).isEqualTo(1);
    }
}
