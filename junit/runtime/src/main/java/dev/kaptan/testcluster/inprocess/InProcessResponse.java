package dev.kaptan.testcluster.inprocess;

import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A response without headers, which the cluster's components do not read. */
record InProcessResponse<T>(HttpRequest request, int code, T body) implements HttpResponse<T> {

    <U> InProcessResponse<U> with(U other) {
        return new InProcessResponse<>(request, code, other);
    }

    @Override
    public List<String> headers(String key) {
        return List.of();
    }

    @Override
    public Map<String, List<String>> headers() {
        return Map.of();
    }

    @Override
    public Optional<HttpResponse<?>> previousResponse() {
        return Optional.empty();
    }
}
