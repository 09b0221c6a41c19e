package dev.kaptan.agent;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.Eventually;
import dev.kaptan.agent.testing.SpdyTestClient;
import dev.kaptan.agent.testing.TestApiServer;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;


import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** The whole agent as clients see it that speak SPDY/3.1. */
class SpdyTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String EXEC = "/exec/default/box/app?command=";
    private static final String OFFERED =
            "v5.channel.k8s.io, v4.channel.k8s.io, v3.channel.k8s.io, v2.channel.k8s.io,"
                    + " channel.k8s.io";

    @TempDir static Path directory;
    private static TestApiServer api;
    private static TestPki pki;
    private static AgentUnderTest agent;

    /** Commands repeat their input, complain, and end with the code that is their name. */
    private static final class EchoScript implements ContainerScript {
        @Override
        public SimulatedBehavior behaviour(ContainerSpec spec) {
            return SimulatedBehavior.runsForever();
        }

        @Override
        public ExecResult exec(Container container, List<String> command, byte[] stdin) {
            int code = Integer.parseInt(command.getFirst());
            return new ExecResult(code, stdin, "complaint".getBytes(UTF_8));
        }
    }

    @BeforeAll
    static void start() throws Exception {
        api = new TestApiServer();
        pki = new TestPki(directory);
        var runtime = new InMemoryContainerRuntime(Clock.systemUTC(), new EchoScript());
        runtime.withImage("busybox:1.36");
        agent = AgentUnderTest.start(api, directory.resolve("data"), pki, runtime);
        AgentUnderTest.giveAddresses(api);
        api.create(TestPods.bound("box", "busybox:1.36"));
        Eventually.isTrue(SOON, SpdyTest::runs);
    }

    private static boolean runs() {
        var pod = api.pod("box");
        return "Running".equals(pod.getStatus().getPhase());
    }

    @AfterAll
    static void stop() {
        agent.close();
        api.close();
    }

    private static SpdyTestClient post(String path, String protocols) throws Exception {
        return SpdyTestClient.post(
                pki.client("kube-apiserver-kubelet-client"), agent.url(path), protocols);
    }

    @Test
    void carriesACommandsStreamsAndItsExitCode() throws Exception {
        try (var client = post(EXEC + "3&input=1&output=1&error=1", OFFERED)) {
            assertThat(client.head())
                    .startsWith("HTTP/1.1 101")
                    .containsIgnoringCase("\r\nUpgrade: SPDY/3.1\r\n")
                    .containsIgnoringCase("\r\nX-Stream-Protocol-Version: v4.channel.k8s.io\r\n");
            int error = client.open("error");
            int stdin = client.open("stdin");
            int stdout = client.open("stdout");
            int stderr = client.open("stderr");
            var input = "0123456789".repeat(30_000);
            client.say(stdin, input);
            client.end(stdin);
            assertThat(client.whole(stdout)).isEqualTo(input);
            assertThat(client.whole(stderr)).isEqualTo("complaint");
            assertThat(client.whole(error))
                    .contains("\"reason\":\"NonZeroExitCode\"")
                    .contains("\"message\":\"3\"");
        }
    }

    @Test
    void tellsClientsOfOlderProtocolsTheWordsOfAFailureAlone() throws Exception {
        for (var protocol : List.of("v3.channel.k8s.io", "v2.channel.k8s.io", "channel.k8s.io")) {
            try (var client = post(EXEC + "3&output=1", protocol)) {
                int error = client.open("error");
                int stdout = client.open("stdout");
                assertThat(client.whole(stdout)).isEmpty();
                assertThat(client.whole(error))
                        .isEqualTo("command terminated with non-zero exit code: exit status 3");
            }
        }
    }

    @Test
    void waitsForTheTerminalsSizeWhereTheProtocolHasOne() throws Exception {
        try (var old = post(EXEC + "0&output=1&tty=1", "v2.channel.k8s.io")) {
            old.open("error");
            assertThat(old.whole(old.open("stdout"))).isEmpty();
        }
        try (var client = post(EXEC + "0&output=1&tty=1", OFFERED)) {
            int error = client.open("error");
            int stdout = client.open("stdout");
            int other = client.open("other");
            assertThat(client.whole(other)).isEqualTo("reset");
            int resize = client.open("resize");
            client.say(resize, "{\"Width\":80,\"Height\":24}\n");
            client.say(resize, "no size");
            assertThat(client.whole(stdout)).isEmpty();
            assertThat(client.whole(error)).contains("\"status\":\"Success\"");
        }
    }

    @Test
    void tellsWhyACommandCannotRun() throws Exception {
        try (var client = post("/exec/default/box/other?command=0&output=1", OFFERED)) {
            int error = client.open("error");
            int stdout = client.open("stdout");
            assertThat(client.whole(stdout)).isEmpty();
            assertThat(client.whole(error))
                    .contains("\"status\":\"Failure\"")
                    .contains("container not found");
        }
    }

    @Test
    void forwardsPortsUntilTheClientLeaves() throws Exception {
        try (var client = post("/portForward/default/box", "portforward.k8s.io")) {
            assertThat(client.head())
                    .startsWith("HTTP/1.1 101")
                    .containsIgnoringCase("\r\nX-Stream-Protocol-Version: portforward.k8s.io\r\n");
            for (var request : List.of("0", "1")) {
                int error = client.open("error", "port", "80", "requestid", request);
                int data = client.open("data", "port", "80", "requestid", request);
                assertThat(client.whole(error)).isEqualTo("the in-memory runtime has no network");
                assertThat(client.whole(data)).isEmpty();
            }
        }
    }

    private static String refusal(String path, String protocols) throws Exception {
        try (var client = post(path, protocols)) {
            return client.head();
        }
    }

    @Test
    void refusesWithAReasonBeforeItChangesTheProtocol() throws Exception {
        assertThat(refusal(EXEC + "0&output=1", "")).startsWith("HTTP/1.1 400");
        assertThat(refusal(EXEC + "0", OFFERED)).startsWith("HTTP/1.1 400");
        assertThat(refusal(EXEC + "0&output=1", "v9.channel.k8s.io"))
                .startsWith("HTTP/1.1 403")
                .containsIgnoringCase("X-Accepted-Stream-Protocol-Versions: v4.channel.k8s.io");
        assertThat(refusal("/portForward/default/nobody", "portforward.k8s.io"))
                .startsWith("HTTP/1.1 404");
    }

    @Test
    void endsTheConnectionOfAClientThatSpeaksSomethingElse() throws Exception {
        try (var client = post(EXEC + "0&output=1", OFFERED)) {
            client.open("error");
            client.sayRaw("\u0080\11\0\1\0\0\0\0"); // version 9
            assertThat(client.isCutOff()).isTrue();
        }
    }
}
