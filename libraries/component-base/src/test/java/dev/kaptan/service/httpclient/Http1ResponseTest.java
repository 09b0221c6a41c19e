package dev.kaptan.service.httpclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

class Http1ResponseTest {
    private static final String CHUNKED = "HTTP/1.1 200 OK|Transfer-Encoding: chunked||";

    @Test
    void readsConsecutiveResponsesOfOneConnection() throws IOException {
        var in =
                stream(
                        "HTTP/1.1 100 Continue||"
                                + CHUNKED
                                + "2;x|ab|1|c|0|Sum: 1||"
                                + "HTTP/1.1 404|content-length: 2||no");
        assertThat(Http1Response.read("GET", in).body()).hasContent("abc");
        var second = Http1Response.read("GET", in);
        assertThat(second.code()).isEqualTo(404);
        assertThat(second.body()).hasContent("no");
    }

    /** A buffering reader would otherwise block on the next chunk before it returns this one. */
    @Test
    void framingBytesAreNotAvailable() throws IOException {
        var body = Http1Response.read("GET", stream(CHUNKED + "2|ab|")).body();
        body.skipNBytes(2);
        assertThat(body.available()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SSH-2.0||",
                CHUNKED + "-1|",
                CHUNKED + "1|ab|0||",
                CHUNKED + "3|a",
                "HTTP/1.1 200 OK|Content-Length: -1||",
                "HTTP/1.1 200 OK|Content-Length: 3||a"
            })
    void rejectsMalformedResponses(String response) {
        assertThatThrownBy(() -> Http1Response.read("GET", stream(response)).body().readAllBytes())
                .isInstanceOf(IOException.class);
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.replace("|", "\r\n").getBytes(ISO_8859_1));
    }
}
