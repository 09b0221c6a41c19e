package dev.kaptan.agent.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeletPermissionTest {
    @ParameterizedTest
    @CsvSource({
        "GET, /pods, get, pods proxy",
        "GET, /runningpods/, get, pods proxy",
        "GET, /healthz, get, healthz proxy",
        "GET, /configz, get, configz proxy",
        "HEAD, /stats/summary, get, stats",
        "GET, /metrics/cadvisor, get, metrics",
        "GET, /logs/pods/a_b_c/d/0.log, get, log",
        "POST, /checkpoint/a/b/c, create, checkpoint",
        "GET, /containerLogs/a/b/c, get, proxy",
        "GET, /podsx, get, proxy",
        "DELETE, /volumes/a, delete, proxy",
        "GET, /exec/a/b/c, create, proxy",
        "GET, /attach/a/b/c, create, proxy",
        "GET, /portForward/a/b, create, proxy",
        "GET, /metrics/../pods, *, proxy",
        "GET, /metrics/%2e%2e/pods, *, proxy",
        "GET, /exec;a/b/c/d, *, proxy",
        "GET, //exec/a/b/c, *, proxy",
        "GET, /, *, proxy",
        "OPTIONS, /pods, *, pods proxy"
    })
    void aRequestNeedsThePermissionOfItsPath(
            String method, String path, String verb, String subresources) {
        var permission = KubeletPermission.of(method, path);
        assertThat(permission.verb()).isEqualTo(verb);
        assertThat(permission.subresources()).containsExactly(subresources.split(" "));
    }
}
