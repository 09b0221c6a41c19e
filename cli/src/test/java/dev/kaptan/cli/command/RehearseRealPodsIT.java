package dev.kaptan.cli.command;

import static dev.kaptan.cli.command.CommandUnderTest.LAUNCHER;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Rehearses with real Pods, on a host whose network has nothing but a server of the test. */
@Tag("nightly")
class RehearseRealPodsIT extends RehearseFixture {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String SERVER = "198.51.100.1:8080";

    /** Fails if the command has changed the interfaces, the rules or the forwarding of its host. */
    private static final String HOST =
            """
            ip link set lo up
            ip link add lan type veth peer name nowhere
            ip address add 198.51.100.1/24 dev lan
            ip link set nowhere up
            ip link set lan up
            ip route add default via 198.51.100.254
            busybox httpd -f -p 198.51.100.1:8080 -h "$0" >/dev/null 2>&1 &
            host() { ip -o link | cut -d: -f2; ip route; nft list ruleset; cat /proc/sys/net/ipv4/ip_forward; }
            before=$(host)
            "$@"
            code=$?
            kill $!
            [ "$before" = "$(host)" ] || exit 99
            exit $code
            """;

    private static final String SERVE = "exec httpd -f -p 8080";
    private static final String FETCH = "wget -qO- http://%s/page && " + SERVE;

    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            """;

    private static final String HOOK =
            """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
            spec:
              template:
                spec:
                  restartPolicy: Never
                  containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "%s"]}]
            ---
            """;

    @BeforeEach
    void requireRootAndDocker() throws IOException {
        assumeThat(Platform.current().isContainerHost() && Platform.current().isRoot())
                .as("root on Linux")
                .isTrue();
        assumeThat(EngineSelector.acceptsConnections(Path.of("/var/run/docker.sock")))
                .as("Docker, for the image")
                .isTrue();
        file("served/page", "hello");
    }

    @AfterEach
    void noEnclosureRemains() {
        assertThat(enclosures()).isEmpty();
    }

    private List<Path> enclosures() {
        var parent = work.resolve("kaptan/rehearse");
        return Stream.of(Objects.requireNonNullElse(parent.toFile().list(), new String[0]))
                .filter(name -> !name.equals("engine"))
                .map(parent::resolve)
                .toList();
    }

    private static String app(String name, String script) {
        return app(name, script, "", "");
    }

    /** Returns a Deployment and its Service, with further fields of the container and the Pod. */
    private static String app(String name, String script, String container, String pod) {
        return """
        apiVersion: v1
        kind: Service
        metadata: {name: %1$s}
        spec: {selector: {app: %1$s}, ports: [{port: 80, targetPort: 8080}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: %1$s}
        spec:
          selector: {matchLabels: {app: %1$s}}
          template:
            metadata: {labels: {app: %1$s}}
            spec:
              terminationGracePeriodSeconds: 1
              containers:
              - name: main
                image: busybox:1.36
                command: [sh, -c, "%2$s"]
                %3$s
              %4$s
        ---
        """
                .formatted(name, script, container, pod);
    }

    private static String withVolume(String name, String script, String source) {
        return app(
                name,
                script,
                "volumeMounts: [{name: data, mountPath: /data}]",
                "volumes: [{name: data, %s}]".formatted(source));
    }

    private ExternalCommand command(List<String> before, String old, String next, String... options)
            throws IOException {
        var words = new ArrayList<>(before);
        words.addAll(
                List.of(
                        LAUNCHER,
                        "rehearse",
                        "--engine=embedded",
                        "--timeout=20s",
                        "--helm=" + TOOLS.resolve("helm")));
        words.addAll(List.of(chart("old", 1, old), chart("new", 2, next)));
        words.addAll(List.of(options));
        var path = "%1$s:%1$s/../engines/cni:%2$s".formatted(TOOLS, System.getenv("PATH"));
        return ExternalCommand.of(words.toArray(String[]::new))
                .with(Map.of("XDG_CACHE_HOME", work.toString(), "PATH", path, "CI", "true"));
    }

    private ExternalCommand.Result upgrade(String old, String next, String... options)
            throws IOException {
        var host = List.of("unshare", "--net", "sh", "-c", HOST, work.resolve("served").toString());
        return command(host, old, next, options).run(TIMEOUT);
    }

    @Test
    void aRoutineUpgradeWithAHookAndTransientFilesHasNoFindings() throws IOException {
        var claim = "persistentVolumeClaim: {claimName: data}";
        var start = "rm -f /data/*.pid; touch /data/$HOSTNAME.pid; ";

        var result =
                upgrade(
                        CLAIM + withVolume("web", start + "touch /data/rows; " + SERVE, claim),
                        CLAIM
                                + withVolume(
                                        "web", start + "mv /data/rows /data/table; " + SERVE, claim)
                                + HOOK.formatted("nc web 80 </dev/null"));

        assertThat(result.orThrow()).containsPattern("no findings .* left out 0; ran 5 containers");
    }

    @Test
    void findsWhatOnlyRunningShows() throws IOException {
        var claim = "persistentVolumeClaim: {claimName: data}";
        var secret =
                "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {KEY:"
                        + " swordfish}}\n"
                        + "---\n";
        var names = Stream.of("crash", "image", "root", "local", "probe");

        var result =
                upgrade(
                        CLAIM
                                + secret
                                + withVolume("files", "touch /data/rows; " + SERVE, claim)
                                + String.join("", names.map(each -> app(each, SERVE)).toList()),
                        CLAIM
                                + secret
                                + withVolume("files", "rm -f /data/rows; " + SERVE, claim)
                                + app(
                                        "crash",
                                        "sleep 1; echo wrong key $KEY; exit 3",
                                        "envFrom: [secretRef: {name: login}]",
                                        "")
                                + app("image", SERVE).replace("busybox:1.36", SERVER + "/missing:1")
                                + app("root", SERVE, "securityContext: {runAsNonRoot: true}", "")
                                + app("local", "exec httpd -f -p 127.0.0.1:8080")
                                + app(
                                        "probe",
                                        SERVE,
                                        "livenessProbe: {httpGet: {port: 8080, path: /gone}}",
                                        ""));

        assertThat(findings(result))
                .containsExactlyInAnyOrder(
                        "deleted PersistentVolumeClaim/data",
                        "never-ready Deployment/crash",
                        "no-endpoints Service/crash",
                        "never-ready Deployment/image",
                        "never-ready Deployment/root",
                        "never-ready Deployment/probe",
                        "no-endpoints Service/local");
        assertThat(result.output())
                .contains(
                        "exits with code 3",
                        "Output: wrong key (redacted)",
                        "/missing:1 cannot be pulled",
                        "will run as root",
                        "statuscode: 404")
                .doesNotContain("swordfish");
    }

    @Test
    void aFailingMigrationIsAFinding() throws IOException {
        var result =
                upgrade(
                        app("web", SERVE),
                        app("web", SERVE) + HOOK.formatted("echo no such table; exit 1"));

        assertThat(findings(result)).containsExactly("never-ready Job/migrate");
        assertThat(result.output()).contains("Output: no such table");
    }

    @Test
    void whatNeedsTheHostOrEgressOrWasNotReadyIsLeftOut() throws IOException {
        var shared = Files.createDirectory(work.resolve("shared"));
        var write = "touch /data/written; " + SERVE;
        var volume =
                """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: own}
                spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, storageClassName: own, hostPath: {path: %s}}
                ---
                """
                                .formatted(shared)
                        + CLAIM.replace("spec: {", "spec: {storageClassName: own, ")
                        + withVolume("claim", write, "persistentVolumeClaim: {claimName: data}");
        var names = Stream.of("path", "root", "network", "address", "name");

        var result =
                upgrade(
                        volume
                                + app("broken", "exit 1")
                                + String.join("", names.map(each -> app(each, SERVE)).toList()),
                        volume
                                + app("broken", "exit 2")
                                + withVolume(
                                        "path", write, "hostPath: {path: %s}".formatted(shared))
                                + app("root", SERVE, "securityContext: {privileged: true}", "")
                                + app("network", SERVE, "", "hostNetwork: true")
                                + app("address", FETCH.formatted(SERVER))
                                + app("name", FETCH.formatted("files.example.test")));

        assertThat(result.exitCode()).as(result.all()).isOne();
        assertThat(result.output())
                .contains(
                        "Not ready before the upgrade: Deployment/broken",
                        "Deployment/path did not run, because it needs --allow host for: hostPath",
                        "Deployment/root did not run, because it needs --allow host for:"
                                + " privileged",
                        "Deployment/network did not run, because it needs --allow host for: host"
                                + " namespaces",
                        "Deployment/address: It tries to reach another host",
                        "Deployment/name: It tries to reach another host",
                        "incomplete: no findings",
                        "left out 6;");
        assertThat(shared).isEmptyDirectory();
    }

    @Test
    void theUserMayAllowTheHostAndEgress() throws IOException {
        var shared = Files.createDirectory(work.resolve("shared"));
        var script = "wget -qO /data/page http://%s/page && %s".formatted(SERVER, SERVE);

        upgrade(
                        app("web", SERVE),
                        withVolume("web", script, "hostPath: {path: %s}".formatted(shared)),
                        "--allow=host,egress")
                .orThrow();

        assertThat(shared.resolve("page")).hasContent("hello");
    }

    @Test
    void nothingSurvivesAKill() throws IOException {
        var slow = app("web", "exec sleep 86399", "readinessProbe: {tcpSocket: {port: 8080}}", "");
        List<ProcessHandle> started;
        Path engine;
        try (var _ = command(List.of("unshare", "--net"), slow, slow, "--timeout=5m").start()) {
            Polling.await("the container", TIMEOUT)
                    .until(() ->
                            descendants()
                                    .anyMatch(each ->
                                            each.info()
                                                    .commandLine()
                                                    .orElse("")
                                                    .endsWith(" 86399")));
            started = descendants().toList();
            engine = EngineSelector.directory(enclosures().getFirst().resolve("node"));
            assertThat(cgroups(engine)).isNotEmpty();

            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);

            Polling.await("the end of its processes", TIMEOUT)
                    .until(() -> started.stream().noneMatch(ProcessHandle::isAlive));
        }
        assertThat(cgroups(engine)).isEmpty();
        assertThat(Path.of("/run", EmbeddedEngine.cgroup(engine))).doesNotExist();
        assertThat(Path.of("/proc/self/mountinfo")).content().doesNotContain(work.toString());
    }

    private static Stream<ProcessHandle> descendants() {
        return ProcessHandle.current().descendants();
    }

    private static List<Path> cgroups(Path engine) {
        return Stream.of("", "pids", "memory")
                .map(each -> Path.of("/sys/fs/cgroup", each, EmbeddedEngine.cgroup(engine)))
                .filter(Files::exists)
                .toList();
    }
}
