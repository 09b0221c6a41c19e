package dev.kaptan.runtime.http;

import com.github.dockerjava.transport.DockerHttpClient;

import dev.kaptan.service.httpclient.Http1Response;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A complete response. Its connection is already closed, so nothing can leak. */
public final class EngineResponse implements DockerHttpClient.Response {

    private final Http1Response head;
    private final byte[] body;

    EngineResponse(Http1Response head, byte[] body) {
        this.head = head;
        this.body = body;
    }

    @Override
    public int getStatusCode() {
        return head.code();
    }

    @Override
    public Map<String, List<String>> getHeaders() {
        var headers = new TreeMap<String, List<String>>(String.CASE_INSENSITIVE_ORDER);
        for (var header : head.headers()) {
            headers.computeIfAbsent(header.getKey(), name -> new ArrayList<>())
                    .add(header.getValue());
        }
        return headers;
    }

    @Override
    public InputStream getBody() {
        return new ByteArrayInputStream(body);
    }

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {}
}
