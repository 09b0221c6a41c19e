package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Conformance tests for Jobs. They need a runtime that really executes container commands. */
final class JobScenarios {

    private static final String PREFIX = "[sig-apps] Job should ";
    private static final String SUCCESS = "[sig-apps] Job with successPolicy ";

    private JobScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(PREFIX + "adopt matching orphans", JobScenarios::adopts),
                ConformanceScenario.of(PREFIX + "delete a job", JobScenarios::deleted),
                ConformanceScenario.of(
                        PREFIX + "manage the lifecycle of a job", JobScenarios::lifecycle),
                ConformanceScenario.of(
                        PREFIX + "apply changes to a job status", JobScenarios::status),
                ConformanceScenario.of(
                        PREFIX + "create pods for an Indexed job", JobScenarios::indexes),
                ConformanceScenario.of(
                        PREFIX + "run a job to completion when tasks sometimes",
                        JobScenarios::retried),
                ConformanceScenario.of(
                        PREFIX + "allow to use the pod failure policy on exit",
                        JobScenarios::failsEarly),
                ConformanceScenario.of(
                        PREFIX + "allow to use a pod failure policy to ignore",
                        JobScenarios::disrupted),
                ConformanceScenario.of(
                        PREFIX + "execute all indexes despite some failing",
                        JobScenarios::someFail),
                ConformanceScenario.of(
                        PREFIX + "mark indexes as failed when the FailIndex",
                        JobScenarios::failIndex),
                ConformanceScenario.of(
                        PREFIX + "terminate job execution when the number of",
                        JobScenarios::tooMany),
                ConformanceScenario.of(
                        SUCCESS + "should succeeded when all indexes", JobScenarios::allSucceed),
                ConformanceScenario.of(
                        SUCCESS + "succeededCount rule should",
                        cluster -> oneSucceeds(cluster, "{succeededCount: 1}")),
                ConformanceScenario.of(
                        SUCCESS + "succeededIndexes rule should",
                        cluster -> oneSucceeds(cluster, "{succeededIndexes: '0'}")));
    }

    /** Creates a Job that runs the shell command, and returns its path. */
    private static String createJob(
            ClusterFixture cluster, String spec, String restart, String command) {
        String path = cluster.of("batch/v1", "jobs");
        cluster.create(
                path,
                """
                {metadata: {name: job}, spec: {%s template: {metadata: {labels: {app: job}}, spec: {
                  restartPolicy: %s, terminationGracePeriodSeconds: 0, containers: [{name: main,
                    image: 'nginx:1.27', command: [sh, -c, '%s']}]}}}}
                """
                        .formatted(spec, restart, command));
        return path + "/job";
    }

    private static JsonNode awaitCondition(ClusterFixture cluster, String job, String type)
            throws InterruptedException {
        return cluster.await(
                job,
                "the condition " + type,
                found -> PodFixtures.hasCondition(found, type, "True"));
    }

    private static String reason(JsonNode job, String type) {
        return JsonTrees.items(job.at("/status/conditions")).stream()
                .filter(each -> each.path("type").asString().equals(type))
                .map(each -> each.path("reason").asString())
                .findFirst()
                .orElse("");
    }

    private static void adopts(ClusterFixture cluster) throws InterruptedException {
        createJob(
                cluster, "parallelism: 2, completions: 2, backoffLimit: 6,", "Never", "sleep 1000");
        var pods = PodFixtures.awaitRunning(cluster, "job", 2);
        String orphan = PodFixtures.path(cluster, PodFixtures.name(pods.getFirst()));
        cluster.patch(orphan, "{\"metadata\": {\"ownerReferences\": null}}").ok();
        cluster.await(
                orphan,
                "the Pod is adopted again",
                pod -> pod.at("/metadata/ownerReferences/0/name").asString("").equals("job"));
        cluster.patch(orphan, "{\"metadata\": {\"labels\": null}}").ok();
        cluster.await(
                orphan,
                "the Pod is released",
                pod -> pod.at("/metadata/ownerReferences").isEmpty());
    }

    private static void deleted(ClusterFixture cluster) throws InterruptedException {
        String job = createJob(cluster, "parallelism: 2, completions: 4,", "Never", "sleep 1000");
        PodFixtures.awaitRunning(cluster, "job", 2);
        cluster.await(job, "two active Pods", found -> found.at("/status/active").asInt() == 2);
        cluster.delete(job, "Background");
        ClusterFixture.await("it is gone", () -> cluster.get(job).code() == 404);
        ClusterFixture.await(
                "its Pods are gone", () -> PodFixtures.notTerminating(cluster, "job").isEmpty());
    }

    private static void lifecycle(ClusterFixture cluster) throws InterruptedException {
        String job = createJob(cluster, "suspend: true,", "Never", "true");
        cluster.patch(job, "{\"metadata\": {\"labels\": {\"test\": \"patched\"}}}").ok();
        cluster.update(
                job, object -> object.withObject("/metadata/annotations").put("updated", "true"));
        JsonNode found =
                cluster.get("/apis/batch/v1/jobs?labelSelector=test%3Dpatched").ok().path("items");
        Expect.same(1, found.size(), "the number of Jobs");
        Expect.same(
                "true", found.at("/0/metadata/annotations/updated").asString(), "the annotation");
        Expect.same(
                0,
                PodFixtures.notTerminating(cluster, "job").size(),
                "the Pods of a suspended Job");
        cluster.delete(cluster.of("batch/v1", "jobs") + "?labelSelector=test%3Dpatched").ok();
        ClusterFixture.await("it is gone", () -> cluster.get(job).code() == 404);
    }

    private static void status(ClusterFixture cluster) throws InterruptedException {
        String job = createJob(cluster, "parallelism: 1,", "Never", "sleep 1000");
        PodFixtures.awaitRunning(cluster, "job", 1);
        JsonNode patched =
                cluster.patch(
                                job + "/status",
                                """
                                {"metadata": {"annotations": {"patched": "true"}},
                                 "status": {"conditions": [{"type": "Patched", "status": "True"}]}}
                                """)
                        .ok();
        Expect.that(PodFixtures.hasCondition(patched, "Patched", "True"), "the condition", patched);
        Expect.same(
                "true",
                cluster.get(job).ok().at("/metadata/annotations/patched").asString(),
                "the annotation");
        JsonNode updated =
                cluster.update(
                        job + "/status",
                        object ->
                                object.withObject("/status")
                                        .withArray("conditions")
                                        .addObject()
                                        .put("type", "Updated")
                                        .put("status", "True"));
        Expect.that(PodFixtures.hasCondition(updated, "Updated", "True"), "the condition", updated);
        cluster.get(job + "/status").ok();
    }

    private static void indexes(ClusterFixture cluster) throws InterruptedException {
        String job =
                createJob(
                        cluster,
                        "completions: 4, parallelism: 2, completionMode: Indexed,",
                        "Never",
                        "test $JOB_COMPLETION_INDEX -lt 4");
        JsonNode done = awaitCondition(cluster, job, "Complete");
        Expect.same("0-3", done.at("/status/completedIndexes").asString(), "the indexes");
        Set<String> found = new HashSet<>();
        for (JsonNode pod : PodFixtures.notTerminating(cluster, "job")) {
            String index =
                    pod.at("/metadata/annotations/batch.kubernetes.io~1job-completion-index")
                            .asString();
            Expect.same("job-" + index, pod.at("/spec/hostname").asString(), "the host name");
            found.add(index);
        }
        Expect.same(Set.of("0", "1", "2", "3"), found, "the indexes of the Pods");
    }

    /** Checks that a Job completes when each container fails once and is restarted in place. */
    private static void retried(ClusterFixture cluster) throws InterruptedException {
        String path = cluster.of("batch/v1", "jobs");
        cluster.create(
                path,
                """
                {metadata: {name: job}, spec: {parallelism: 2, completions: 4, template: {
                  metadata: {labels: {app: job}}, spec: {restartPolicy: OnFailure,
                  volumes: [{name: data, emptyDir: {}}], containers: [{name: main,
                    image: 'nginx:1.27', volumeMounts: [{name: data, mountPath: /data}],
                    command: [sh, -c, 'if [ -e /data/seen ]; then exit 0; fi; touch /data/seen; exit 1']}]}}}}
                """);
        JsonNode done = awaitCondition(cluster, path + "/job", "Complete");
        Expect.same(4, done.at("/status/succeeded").asInt(), "the succeeded Pods");
    }

    private static void failsEarly(ClusterFixture cluster) throws InterruptedException {
        String job =
                createJob(
                        cluster,
                        """
                        backoffLimit: 6, podFailurePolicy: {rules: [{action: FailJob,
                          onExitCodes: {containerName: main, operator: In, values: [3]}}]},
                        """,
                        "Never",
                        "exit 3");
        JsonNode done = awaitCondition(cluster, job, "Failed");
        Expect.same("PodFailurePolicy", reason(done, "Failed"), "the reason");
        Expect.same(1, done.at("/status/failed").asInt(), "the failed Pods");
    }

    /**
     * Checks that a pod failure policy that ignores DisruptionTarget does not count an eviction as
     * a failure.
     */
    private static void disrupted(ClusterFixture cluster) throws InterruptedException {
        String path = cluster.of("batch/v1", "jobs");
        cluster.create(
                path,
                """
                {metadata: {name: job}, spec: {backoffLimit: 0, podFailurePolicy: {rules: [
                    {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: 'True'}]}]},
                  template: {metadata: {labels: {app: job}}, spec: {restartPolicy: Never,
                    terminationGracePeriodSeconds: 0, containers: [{name: main, image: 'nginx:1.27',
                      envFrom: [{configMapRef: {name: done, optional: true}}],
                      command: [sh, -c, 'if [ -n "$DONE" ]; then exit 0; fi; sleep 1000']}]}}}}
                """);
        String pod = PodFixtures.name(PodFixtures.awaitRunning(cluster, "job", 1).getFirst());
        cluster.create(cluster.core("configmaps"), "{metadata: {name: done}, data: {DONE: 'yes'}}");
        cluster.create(
                PodFixtures.path(cluster, pod) + "/eviction",
                "{apiVersion: policy/v1, kind: Eviction, metadata: {name: %s}}".formatted(pod));
        JsonNode done = awaitCondition(cluster, path + "/job", "Complete");
        Expect.same(0, done.at("/status/failed").asInt(0), "the failed Pods");
    }

    private static void someFail(ClusterFixture cluster) throws InterruptedException {
        String job =
                createJob(
                        cluster,
                        "completions: 4, parallelism: 2, completionMode: Indexed,"
                                + " backoffLimitPerIndex: 1,",
                        "Never",
                        "exit $((JOB_COMPLETION_INDEX % 2))");
        JsonNode done = awaitCondition(cluster, job, "Failed").path("status");
        Expect.same("0,2", done.path("completedIndexes").asString(), "the completed indexes");
        Expect.same("1,3", done.path("failedIndexes").asString(), "the failed indexes");
        Expect.same(2, done.path("succeeded").asInt(), "the succeeded Pods");
        Expect.same(4, done.path("failed").asInt(), "the failed Pods");
    }

    private static void failIndex(ClusterFixture cluster) throws InterruptedException {
        String job =
                createJob(
                        cluster,
                        """
                        completions: 2, parallelism: 2, completionMode: Indexed, backoffLimitPerIndex: 1,
                        podFailurePolicy: {rules: [{action: FailIndex,
                          onExitCodes: {operator: NotIn, values: [0]}}]},
                        """,
                        "Never",
                        "exit $((JOB_COMPLETION_INDEX % 2))");
        JsonNode done = awaitCondition(cluster, job, "Failed").path("status");
        Expect.same("0", done.path("completedIndexes").asString(), "the completed indexes");
        Expect.same("1", done.path("failedIndexes").asString(), "the failed indexes");
        Expect.same(1, done.path("failed").asInt(), "the failed Pods");
    }

    private static void tooMany(ClusterFixture cluster) throws InterruptedException {
        String job =
                createJob(
                        cluster,
                        """
                        completions: 10, parallelism: 1, completionMode: Indexed, backoffLimitPerIndex: 0,
                        maxFailedIndexes: 0,
                        """,
                        "Never",
                        "exit $((JOB_COMPLETION_INDEX % 2))");
        JsonNode done = awaitCondition(cluster, job, "Failed");
        Expect.same("MaxFailedIndexesExceeded", reason(done, "Failed"), "the reason");
        Expect.same("1", done.at("/status/failedIndexes").asString(), "the failed indexes");
        Expect.same("0", done.at("/status/completedIndexes").asString(), "the completed indexes");
    }

    private static void allSucceed(ClusterFixture cluster) throws InterruptedException {
        String job =
                createJob(
                        cluster,
                        """
                        completions: 2, parallelism: 2, completionMode: Indexed,
                        successPolicy: {rules: [{succeededIndexes: 0-1}]},
                        """,
                        "Never",
                        "exit 0");
        JsonNode done = awaitCondition(cluster, job, "Complete");
        Expect.same("SuccessPolicy", reason(done, "SuccessCriteriaMet"), "the reason");
        Expect.same("0,1", done.at("/status/completedIndexes").asString(), "the indexes");
    }

    /** Checks that a success policy completes the Job when only index 0 succeeds. */
    private static void oneSucceeds(ClusterFixture cluster, String rule)
            throws InterruptedException {
        String job =
                createJob(
                        cluster,
                        "completions: 3, parallelism: 3, completionMode: Indexed, successPolicy: {rules: [%s]},"
                                .formatted(rule),
                        "Never",
                        "if [ $JOB_COMPLETION_INDEX = 0 ]; then exit 0; fi; sleep 1000");
        JsonNode done = awaitCondition(cluster, job, "Complete");
        Expect.same("SuccessPolicy", reason(done, "SuccessCriteriaMet"), "the reason");
        Expect.same("0", done.at("/status/completedIndexes").asString(), "the indexes");
    }
}
