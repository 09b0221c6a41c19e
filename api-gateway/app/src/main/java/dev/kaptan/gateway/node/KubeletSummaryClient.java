package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.registry.metrics.KubeletStatsReader;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;

import javax.net.ssl.SSLContext;

/** Reads {@code /stats/summary} of node agents, a connection for each call. */
public final class KubeletSummaryClient implements KubeletStatsReader {

    /** An agent may not fill the heap: this is room for some ten thousand containers. */
    private static final int LONGEST = 8 << 20;

    private static final Duration SILENCE = Duration.ofSeconds(10);
    private static final String PATH = "/stats/summary";

    private final @Nullable SSLContext tls;

    /**
     * @param tls absent where the gateway has no credentials for node agents
     */
    public KubeletSummaryClient(@Nullable SSLContext tls) {
        this.tls = tls;
    }

    @Override
    public byte[] summary(String nodeName, String host, int port) throws IOException {
        if (tls == null) {
            return NONE.summary(nodeName, host, port);
        }
        var headers = new LinkedHashMap<String, String>();
        headers.put("Host", host + ":" + port);
        headers.put("Connection", "close");
        headers.put("Accept", "application/json");
        try (var node = BackendConnection.open(tls, host, port, nodeName)) {
            var answer = node.get(PATH, headers);
            if (answer.code() != 200) {
                throw new IOException(PATH + " answers " + answer.code());
            }
            node.limitSilence(SILENCE);
            var body = answer.body().readNBytes(LONGEST + 1);
            if (body.length > LONGEST) {
                throw new IOException(PATH + " is longer than " + LONGEST + " bytes");
            }
            return body;
        }
    }
}
