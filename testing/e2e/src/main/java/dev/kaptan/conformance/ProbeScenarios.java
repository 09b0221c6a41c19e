package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Conformance tests for probes and the restarts and conditions that they cause. */
final class ProbeScenarios {

    private static final String PREFIX = "[sig-node] Probing container ";
    private static final String RESTARTED = PREFIX + "should be restarted with a ";
    private static final String NOT_RESTARTED = PREFIX + "should *not* be restarted with a ";
    private static final String FILE = "exec: {command: [cat, /tmp/health]}";

    /** How long to watch for unexpected restarts; long enough for several probes. */
    private static final long WATCHED_SECONDS = 20;

    private ProbeScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return Stream.of(
                        ConformanceScenario.of(
                                RESTARTED + "exec",
                                cluster ->
                                        restarted(
                                                cluster,
                                                FILE,
                                                shell(
                                                        "touch /tmp/health; sleep 5; rm"
                                                                + " /tmp/health; sleep 100000"))),
                        ConformanceScenario.of(
                                RESTARTED + "/healthz http",
                                cluster -> restarted(cluster, http("/ok-for/5"), "")),
                        ConformanceScenario.of(
                                RESTARTED + "GRPC",
                                cluster -> restarted(cluster, "grpc: {port: 2333}", health())),
                        ConformanceScenario.of(
                                NOT_RESTARTED + "exec",
                                cluster ->
                                        notRestarted(
                                                cluster,
                                                FILE,
                                                shell("touch /tmp/health; sleep 100000"))),
                        ConformanceScenario.of(
                                NOT_RESTARTED + "/healthz http",
                                cluster -> notRestarted(cluster, http("/healthz"), "")),
                        ConformanceScenario.of(
                                NOT_RESTARTED + "tcp:8080",
                                cluster -> notRestarted(cluster, "tcpSocket: {port: 8080}", "")),
                        ConformanceScenario.of(
                                NOT_RESTARTED + "GRPC",
                                cluster -> notRestarted(cluster, "grpc: {port: 5000}", health())),
                        ConformanceScenario.of(
                                PREFIX + "with readiness probe should not be ready before",
                                ProbeScenarios::delayed),
                        ConformanceScenario.of(
                                PREFIX + "with readiness probe that fails",
                                ProbeScenarios::neverReady),
                        ConformanceScenario.of(
                                PREFIX + "should have monotonically increasing restart count",
                                ProbeScenarios::restartCountIncreases))
                .map(ConformanceScenario::isolated)
                .toList();
    }

    private static String http(String path) {
        return "httpGet: {path: %s, port: 8080}".formatted(path);
    }

    private static String shell(String command) {
        return "command: [sh, -c, '%s'],".formatted(command);
    }

    /**
     * Returns container fields that run nginx as a {@code grpc.health.v1} server that always
     * reports SERVING.
     */
    private static String health() {
        String configuration =
                """
                events {}
                http { server {
                  listen 5000 http2;
                  location / { root /tmp; default_type application/grpc; error_page 404 =200 /serving; add_trailer grpc-status 0; }
                } }
                """;
        String command =
                "printf \"\\0\\0\\0\\0\\2\\b\\1\" > /tmp/serving; printenv CONFIGURATION >"
                        + " /tmp/conf; exec nginx -c /tmp/conf -g \"daemon off;\"";
        return "env: [{name: CONFIGURATION, value: %s}], command: [sh, -c, %s],"
                .formatted(JsonTrees.quoted(configuration), JsonTrees.quoted(command));
    }

    /**
     * Creates a Pod named {@code pod} with the given probe.
     *
     * @param command extra container fields such as its command; if empty, the container serves
     *     port 8080
     */
    private static void create(ClusterFixture cluster, String probe, String command) {
        String timing = "%s, periodSeconds: 1, timeoutSeconds: 30, failureThreshold: 1},";
        String fields = timing.formatted(probe) + command;
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                command.isEmpty()
                        ? PodTraffic.spec("", fields, "tcp/8080")
                        : "{terminationGracePeriodSeconds: 0, containers: [{name: main, image: 'nginx:1.27', %s}]}"
                                .formatted(fields));
    }

    private static String liveness(String handler) {
        return "livenessProbe: {initialDelaySeconds: 3, " + handler;
    }

    private static int restarts(JsonNode pod) {
        return pod.at("/status/containerStatuses/0/restartCount").asInt(0);
    }

    private static void restarted(ClusterFixture cluster, String handler, String command)
            throws InterruptedException {
        create(cluster, liveness(handler), command);
        PodFixtures.await(cluster, "pod", "is restarted", pod -> restarts(pod) > 0);
    }

    /**
     * Checks that a passing liveness probe causes no restart. The Pod also has a startup probe,
     * which gives its server time to start listening.
     */
    private static void notRestarted(ClusterFixture cluster, String handler, String command)
            throws InterruptedException {
        create(
                cluster,
                "startupProbe: {%1$s, periodSeconds: 1, timeoutSeconds: 30, failureThreshold: 60}, livenessProbe: {%1$s"
                        .formatted(handler),
                command);
        PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        Thread.sleep(Duration.ofSeconds(WATCHED_SECONDS));
        Expect.same(
                0, restarts(cluster.get(PodFixtures.path(cluster, "pod")).ok()), "the restarts");
    }

    private static void delayed(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "readinessProbe: {initialDelaySeconds: 10, " + http("/"), "");
        JsonNode pod = PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        Instant started =
                Instant.parse(
                        pod.at("/status/containerStatuses/0/state/running/startedAt").asString());
        Instant ready =
                JsonTrees.items(pod.at("/status/conditions")).stream()
                        .filter(each -> each.path("type").asString().equals("Ready"))
                        .map(each -> Instant.parse(each.path("lastTransitionTime").asString()))
                        .findFirst()
                        .orElseThrow();
        // Accept 9 s for the 10 s delay, because both timestamps are truncated to seconds.
        long delay = Duration.between(started, ready).toSeconds();
        Expect.that(delay >= 9, "a delay of 10 s", delay);
        Expect.same(0, restarts(pod), "the restarts");
    }

    private static void neverReady(ClusterFixture cluster) throws InterruptedException {
        create(cluster, "readinessProbe: {exec: {command: ['false']}", shell("sleep 100000"));
        PodFixtures.awaitPhase(cluster, "pod", "Running");
        Instant end = Instant.now().plusSeconds(WATCHED_SECONDS);
        while (Instant.now().isBefore(end)) {
            JsonNode pod = cluster.get(PodFixtures.path(cluster, "pod")).ok();
            Expect.that(!PodFixtures.isReady(pod), "a Pod that is not ready", pod.path("status"));
            Expect.same(0, restarts(pod), "the restarts");
            Thread.sleep(500);
        }
    }

    /** Checks that the restart count increases monotonically while the liveness probe fails. */
    private static void restartCountIncreases(ClusterFixture cluster) throws InterruptedException {
        create(cluster, liveness(http("/ok-for/1")), "");
        int seen = 0;
        while (seen < 4) {
            int before = seen;
            JsonNode pod =
                    PodFixtures.await(
                            cluster,
                            "pod",
                            "is restarted again",
                            found -> restarts(found) != before);
            seen = restarts(pod);
            Expect.that(seen > before, "more restarts than " + before, seen);
        }
    }
}
