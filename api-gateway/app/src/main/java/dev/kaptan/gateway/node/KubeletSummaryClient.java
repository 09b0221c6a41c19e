package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.extension.metrics.KubeletStatsReader;
import dev.kaptan.helpers.net.IpAddress;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;

import javax.net.ssl.SSLContext;

/** Reads {@code /stats/summary} from kubelets, with one connection per call. */
public final class KubeletSummaryClient implements KubeletStatsReader {

    /** The response size limit, which protects the heap. It fits about 10,000 containers. */
    private static final int MAX_RESPONSE_BYTES = 8 << 20;

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    private static final String PATH = "/stats/summary";

    private final LocalEndpoints local;
    private final @Nullable SSLContext tls;

    /** Creates a client. {@code tls} is null if the gateway has no kubelet credentials. */
    public KubeletSummaryClient(LocalEndpoints local, @Nullable SSLContext tls) {
        this.local = local;
        this.tls = tls;
    }

    @Override
    public byte[] summary(String nodeName, String host, int port) throws IOException {
        if (local.simulatorOf(nodeName) != null) {
            throw new IOException("the node has no agent");
        }
        var direct = local.callNode(nodeName, "GET", PATH);
        if (direct != null) {
            return direct.body();
        }
        if (tls == null) {
            return NONE.summary(nodeName, host, port);
        }
        var headers = new LinkedHashMap<String, String>();
        headers.put("Host", IpAddress.withPort(host, port));
        headers.put("Connection", "close");
        headers.put("Accept", "application/json");
        try (var node = BackendConnection.open(tls, host, port, nodeName)) {
            var response = node.get(PATH, headers);
            if (response.code() != 200) {
                throw new IOException(PATH + " answers " + response.code());
            }
            node.setReadTimeout(READ_TIMEOUT);
            var body = response.body().readNBytes(MAX_RESPONSE_BYTES + 1);
            if (body.length > MAX_RESPONSE_BYTES) {
                throw new IOException(PATH + " is longer than " + MAX_RESPONSE_BYTES + " bytes");
            }
            return body;
        }
    }
}
