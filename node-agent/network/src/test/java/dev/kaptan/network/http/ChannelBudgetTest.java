package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.concurrent.ConcurrentLinkedQueue;

/** No client and no Pod can use up what the others need. */
class ChannelBudgetTest {

    private static final int LIMIT = 800;

    @AutoClose private final ProxyFixture proxy = new ProxyFixture(new ChannelBudget(LIMIT));

    @Test
    void halfOpenConnectionsMakeRoomForRequests() throws Exception {
        assertServesDespiteHalfOpen(LIMIT + 100);
    }

    /** The process needs a limit of about 11,000 open files. */
    @Test
    @Tag("nightly")
    void tenThousandHalfOpenConnectionsDoNotBlockRequests() throws Exception {
        assertServesDespiteHalfOpen(10_000);
    }

    private void assertServesDespiteHalfOpen(int connections) throws Exception {
        proxy.pod(RawPod.recordingTo(new ConcurrentLinkedQueue<>()));
        var keptAlive = proxy.get("/");
        keptAlive.message();
        var first = proxy.send("");
        for (int i = 0; i < connections; i++) {
            proxy.send(i % 3 == 0 ? "" : "GET / HTTP/1.1\r\nHo");
        }
        assertThat(proxy.get("/").message().status()).isEqualTo(200);
        assertThat(keptAlive.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n").message().status())
                .isEqualTo(200);
        assertThat(first.rest()).isEmpty();
    }

    @Test
    void aPodWithTooManyStreamsLeavesRoomForOtherPods() throws Exception {
        proxy.pod(pod -> {
            pod.message();
            pod.send("HTTP/1.1 200 OK\r\n\r\n").rest();
        });
        int streams = 0;
        while (streams < LIMIT && proxy.get("/").head().status() == 200) {
            streams++;
        }
        assertThat(streams).isBetween(LIMIT / 8 * 3, LIMIT / 2);
        assertThat(proxy.get("/").message().status()).isEqualTo(503);
        proxy.pod(RawPod.recordingTo(new ConcurrentLinkedQueue<>()));
        assertThat(proxy.get("/").message().status()).isEqualTo(200);
    }
}
