package dev.kaptan.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.exploration.SeededRuns.Run;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.manifest.ManifestFiles;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.property.FirstRun;
import dev.kaptan.observation.manifest.Manifest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks what the first run of a modeled operator shows about its surroundings. */
class SurroundingsTest {
    private static final Surroundings GIVEN = new Surroundings(SeededRuns.MANIFESTS, 1);
    private static final String NO_ROUTES =
            "no matches for kind \"Route\" in version \"route.example.com/v1\"\n";

    private static FirstRun firstRun(Consumer<Run> operator) {
        return new SeededRuns(operator).checker().firstRun();
    }

    private static FirstRun withPendingPod(String spec, String message) {
        return firstRun(run ->
                run.put(
                        "Pod",
                        "a",
                        "{spec: %s, status: {conditions: [{type: PodScheduled, reason: Unschedulable, message: \"%s\"}]}}"
                                .formatted(spec, message)));
    }

    @Test
    void anOperatorThatWorksKeepsThem() {
        var first =
                firstRun(run -> {
                    run.put("Pod", "a", "{spec: {nodeSelector: {disk: ssd}}}");
                    run.put(
                            "PersistentVolumeClaim",
                            "a",
                            "{spec: {storageClassName: fast}, status: {phase: Bound}}");
                    run.output = NO_ROUTES;
                });

        assertThat(GIVEN.adaptedTo(first, true)).isEqualTo(GIVEN);
    }

    @Test
    void simulatedNodesGetWhatAPendingPodAsksForOnce() {
        var first =
                withPendingPod(
                        "{nodeSelector: {disk: ssd, kubernetes.io/os: linux}, containers:"
                                + " [{resources: {limits: {cpu: 1, example.com/gpu: 1}}}]}",
                        "Insufficient example.com/gpu");
        var next = GIVEN.adaptedTo(first, true);

        assertThat(next.assumptions())
                .containsExactly(
                        "Nodes have the label disk=ssd.", "Nodes have enough example.com/gpu.");
        assertThat(next.adaptedTo(first, true)).isEqualTo(next);
        assertThat(GIVEN.adaptedTo(first, false)).isEqualTo(GIVEN);
    }

    @Test
    void aDaemonSetWithoutPodsGetsALabelThatNoOtherPodLoses() {
        var first =
                firstRun(run ->
                        Stream.of("role: edge", "role: core", "kubernetes.io/arch: s390x")
                                .forEach(label ->
                                        run.put(
                                                "DaemonSet",
                                                label.replaceAll("\\W", ""),
                                                "{spec: {template: {spec: {nodeSelector: {%s}}}}}"
                                                        .formatted(label))));

        assertThat(GIVEN.adaptedTo(first, true).assumptions())
                .containsExactly("Nodes have the label role=edge.");
    }

    @Test
    void podsThatAvoidEachOtherGetMoreNodesUpToALimit() {
        var first = withPendingPod("{}", "1 node(s) didn't match pod anti-affinity rules");
        var steps = Stream.iterate(GIVEN, each -> each.adaptedTo(first, true)).limit(5).toList();

        assertThat(steps).map(Surroundings::nodes).containsExactly(1, 3, 6, 9, 9);
        assertThat(steps.getLast().assumptions()).containsExactly("There are 9 nodes.");
    }

    @Test
    void aPendingClaimGetsItsStorageClass() {
        var first =
                firstRun(run ->
                        run.put(
                                "PersistentVolumeClaim",
                                "a",
                                "{spec: {storageClassName: fast}, status: {phase: Pending}}"));
        var next = GIVEN.adaptedTo(first, true);

        assertThat(next.manifests().setup()).map(Manifest::name).containsExactly("fast");
        assertThat(next.adaptedTo(first, true)).isEqualTo(next);
    }

    @Test
    void anOperatorThatExitsGetsTheKindsOfOtherProjectsButNoRemovedVersion() {
        var first =
                firstRun(run -> {
                    run.output =
                            NO_ROUTES
                                    + "no matches for kind \"Ingress\" in version"
                                    + " \"networking.k8s.io/v1beta1\"";
                    throw new RunFailure(
                            RunFailure.Reason.EXITS, "The operator exited with code 1.");
                });
        var next = GIVEN.adaptedTo(first, true);

        assertThat(next.manifests().crds())
                .map(Manifest::name)
                .containsExactly("caches.example.com", "routes.route.example.com");
        assertThat(next.adaptedTo(first, true)).isEqualTo(next);
    }

    private static Surroundings withSample(String yaml) {
        var given = SeededRuns.MANIFESTS;
        return new Surroundings(
                new OperatorManifests(
                        given.namespace(),
                        given.crds(),
                        given.setup(),
                        ManifestFiles.parse("b.yaml", yaml),
                        given.sequence(),
                        given.roles(),
                        given.webhooks(),
                        null),
                1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{secretName: login, tokenKey: token}",
                "{volumes: [{secret: {secretName: login, items: [{key: token}]}}]}",
                "{db: {passwordSecretRef: {name: login, key: token}}}",
                "{credentialsRef: {name: login, namespace: default, key: token}}",
                "{env: [{valueFrom: {secretKeyRef: {name: login, key: token}}}]}",
                "{auth: {existingSecret: login, key: token}, tlsSecret: log}"
            })
    void aSecretThatASampleNamesIsAssumedOnceItIsMissed(String spec) {
        var given =
                withSample(
                        "{apiVersion: example.com/v1, kind: Cache, metadata: {name: a, namespace: default}, spec: %s}"
                                .formatted(spec));
        var missed =
                firstRun(run ->
                        run.status("{phase: Failed, message: 'Secret \"login\" not found'}"));
        var next = given.adaptedTo(missed, true);

        assertThat(next.assumptions())
                .containsExactly("Secret default/login exists, with placeholders as values.");
        assertThat(keys(next)).containsExactly("username", "password", "token");
        assertThat(next.adaptedTo(missed, true)).isEqualTo(next);

        var lacksKey =
                firstRun(run -> {
                    run.status("{phase: Pending}");
                    run.put(
                            "Pod",
                            "a",
                            "{spec: {secretKeyRef: {name: login, key: url}}, status: {message:"
                                    + " \"couldn't find key url in Secret default/login\"}}");
                });
        assertThat(keys(next.adaptedTo(lacksKey, true))).contains("token", "url");

        var generated =
                firstRun(run -> {
                    run.output = "Secret login not found";
                    run.put("Secret", "login", "{}");
                    run.status("{phase: Failed}");
                });
        assertThat(given.adaptedTo(generated, true)).isEqualTo(given);
        assertThat(given.adaptedTo(firstRun(run -> run.status("{phase: Failed}")), true))
                .isEqualTo(given);
    }

    private static List<String> keys(Surroundings surroundings) {
        assertThat(surroundings.manifests().setup()).hasSize(1);
        return List.copyOf(
                surroundings
                        .manifests()
                        .setup()
                        .getFirst()
                        .object()
                        .path("stringData")
                        .propertyNames());
    }

    @Test
    void theOnlySampleIsKeptIfItIsStuck() {
        var first = firstRun(run -> run.status("{phase: Failed}"));

        assertThat(first.problems()).hasSize(1);
        assertThat(GIVEN.adaptedTo(first, true)).isEqualTo(GIVEN);
    }

    @ParameterizedTest
    @CsvSource({"422, false, 1", "422, true, 0", "409, false, 0"})
    void anOperatorWhoseWriteStaysInvalidIsStuck(int code, boolean corrected, int problems) {
        var first =
                firstRun(run -> {
                    run.put("Service", "a", "{}");
                    IntStream.range(0, 3).forEach(attempt -> run.fail("create ingresses a", code));
                    if (corrected) {
                        run.put("Ingress", "a", "{}");
                    }
                });

        assertThat(first.problems()).hasSize(problems);
    }

    @ParameterizedTest
    @CsvSource({
        "DependenciesInstalled, False",
        "SecretsResolved, False",
        "TLSReady, False",
        "example.com/ready, False",
        "ReconcileSuccess, False",
        "NodeFailure, True",
        "Stalled, True",
        "Invalid, never",
        "Unavailable, never",
        "PodsNotReady, never",
        "UpdateAvailable, never",
        "NoError, never",
        "NonDegraded, never",
        "Progressing, never"
    })
    void aConditionIsJudgedByItsWords(String type, String stuckIf) {
        for (var status : List.of("True", "False")) {
            var first =
                    firstRun(run ->
                            run.status(
                                    "{conditions: [{type: %s, status: '%s'}]}"
                                            .formatted(type, status)));

            assertThat(first.problems()).as(status).hasSize(status.equals(stuckIf) ? 1 : 0);
        }
    }
}
