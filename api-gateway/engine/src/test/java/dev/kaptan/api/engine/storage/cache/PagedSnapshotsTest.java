package dev.kaptan.api.engine.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

class PagedSnapshotsTest {

    private long now;
    private final PagedSnapshots paged = new PagedSnapshots(1000, () -> now);

    private void retain(long revision) {
        paged.retain(CacheSnapshot.of(revision, List.of()));
    }

    @Test
    void furtherPagesDoNotExtendWhatAStateMayKeepAlive() {
        retain(1);
        paged.onSuperseded(600);
        retain(1);
        retain(2);
        paged.onSuperseded(600);

        assertThat(paged.at(1)).isNull();
        assertThat(paged.at(2)).isNotNull();
    }

    @Test
    void dropsAStateWhoseClientHasStopped() {
        retain(1);
        retain(2);
        now += PagedSnapshots.IDLE_TIMEOUT.toNanos();
        retain(1);
        now++;
        paged.onSuperseded(0);

        assertThat(paged.at(1)).isNotNull();
        assertThat(paged.at(2)).isNull();
    }

    @Test
    void dropsTheLeastRecentlyUsedOfTooMany() {
        for (int i = 1; i <= PagedSnapshots.MAX_SNAPSHOTS + 1; i++) {
            retain(i);
            retain(1);
        }

        assertThat(paged.at(1)).isNotNull();
        assertThat(paged.at(2)).isNull();
    }
}
