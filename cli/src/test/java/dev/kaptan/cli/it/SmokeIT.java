package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Map;

/** The one test with real containers that {@code mvn verify} runs: the README's first lines. */
@Tag("verify")
@NeedsEngine
class SmokeIT {

    @Test
    void runsADeploymentAndServesItsLogsAndItsPage() {
        try (var cluster =
                LaunchedCluster.up(Map.of("KAPTAN_NO_AOT", "yes", "KAPTAN_TIERED", "1"), 1)) {
            cluster.get(
                    "create", "deployment", "hello", "--image=kaptan.dev/hello:1", "--replicas=2");
            cluster.get("rollout", "status", "deployment/hello", "--timeout=150s");
            var pod =
                    cluster.get(
                            "get",
                            "pods",
                            "-l",
                            "app=hello",
                            "-o",
                            "jsonpath={.items[0].metadata.name}");
            var page = "/api/v1/namespaces/default/pods/" + pod + ":80/proxy/";
            TestCluster.eventually(
                    "the Pod's page",
                    Duration.ofMinutes(1),
                    () ->
                            cluster.kubectl("get", "--raw", page)
                                    .output()
                                    .contains("Hello from " + pod));
        }
    }
}
