package dev.kaptan.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Watch;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

class HttpWatchWriterTest {

    private final List<String> seen = new ArrayList<>();

    private final ServletOutputStream out =
            new ServletOutputStream() {
                @Override
                public void write(int b) {}

                @Override
                public void flush() {
                    seen.add("answers");
                }

                @Override
                public boolean isReady() {
                    return true;
                }

                @Override
                public void setWriteListener(WriteListener listener) {}
            };

    private Object called(String method) {
        if (method.equals("flushBuffer")) {
            seen.add("answers");
        }
        return method.equals("getOutputStream") ? out : null;
    }

    /** A write that the client makes after receiving the headers must appear in its watch. */
    @Test
    void sendsHeadersOnlyOnceTheWatchIsEstablished() throws Exception {
        var response =
                (HttpServletResponse)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {HttpServletResponse.class},
                                (proxy, method, arguments) -> called(method.getName()));
        var watch =
                new Watch(
                        "application/json",
                        sink -> {
                            seen.add("follows");
                            sink.flush();
                        });
        HttpWatchWriter.write(watch, response);
        assertThat(seen).containsExactly("follows", "answers");
    }
}
