package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

@Tag("nightly")
class WebUiOverviewTest {

    private static final String SUMMARY =
            """
            {"node": {"cpu": {"time": "%s", "usageCoreNanoSeconds": 1},
                      "memory": {"time": "%1$s", "workingSetBytes": 1073741824}}, "pods": []}
            """;

    @TempDir static Path folder;
    private static final List<FakeKubelet> kubelets = new ArrayList<>();
    private static TestPki pki;
    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws Exception {
        pki = TestPki.in(Files.createDirectory(folder.resolve("kubelet")), "kubelet-ca");
        var client = pki.client("CN=kube-apiserver-kubelet-client");
        cluster =
                new WebUiDriver(
                        folder,
                        "--kaptan.gateway.disabled-admission-plugins=ServiceAccount",
                        "--kaptan.gateway.kubelet.certificate=" + client.certificate(),
                        "--kaptan.gateway.kubelet.key=" + client.key(),
                        "--kaptan.gateway.kubelet.ca=" + pki.authorityFile());
        createNode("node-1", "laptop");
        createNode("node-2", "laptop");
        createNode("node-3", "server");
        createNode("node-4", "");
        createNode("node-5", "");
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
        for (var kubelet : kubelets) {
            kubelet.close();
        }
    }

    private static void createNode(String name, String bootId) throws Exception {
        var kubelet = new FakeKubelet(pki, name, WebUiOverviewTest::respond);
        kubelets.add(kubelet);
        cluster.create(
                "/api/v1/nodes",
                """
                {"metadata": {"name": "%s"}, "status": {
                  "capacity": {"cpu": "4", "memory": "8Gi"}, "nodeInfo": {"bootID": "%s"},
                  "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
                  "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}
                """
                        .formatted(name, bootId, kubelet.port()));
    }

    private static void respond(String head, InputStream in, OutputStream out) throws Exception {
        var crash = "x".repeat(9000) + "\n\u001b[31mpanic: <b>no database";
        var log = head.contains("previous=true") ? crash : "starting";
        var body = head.contains("/stats/") ? SUMMARY.formatted(Instant.now()) : log + "\n";
        FakeKubelet.write(
                out,
                "HTTP/1.1 200 OK\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
                        .formatted(body.length(), body));
    }

    @Test
    void countsTheCapacityOfAHostOnce() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.awaitText(".tiles", "5.0Gi of 32Gi");
            browser.awaitText(".tiles", "0m of 16.0 · Nodes that share a host count only");
        });
    }

    @Test
    void showsTheLastLogLinesOfACrashingContainer() throws Exception {
        cluster.create(
                "/api/v1/namespaces/default/pods",
                """
                {"metadata": {"name": "shop"},
                 "spec": {"nodeName": "node-1", "containers": [{"name": "app", "image": "app:1"}]},
                 "status": {"phase": "Running", "containerStatuses": [
                  {"name": "app", "image": "app:1", "imageID": "", "ready": false, "restartCount": 3,
                   "state": {"waiting": {"reason": "CrashLoopBackOff"}},
                   "lastState": {"terminated": {"reason": "Error", "exitCode": 2}}}]}}
                """);
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.awaitValue(
                    "document.querySelector('.log-tail')?.textContent",
                    "x".repeat(300) + "…\npanic: <b>no database");
        });
        assertThat(kubelets.getFirst().requestHeads)
                .filteredOn(head -> head.contains("/containerLogs/default/shop/app"))
                .allMatch(head -> head.contains("tailLines=5") && !head.contains("limitBytes"));
    }
}
