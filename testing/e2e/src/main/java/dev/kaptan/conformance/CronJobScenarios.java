package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for CronJobs. They may wait up to a minute for the next Job. */
final class CronJobScenarios {

    private static final String PREFIX = "[sig-apps] CronJob should ";

    private CronJobScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                                PREFIX + "not schedule jobs when suspended",
                                CronJobScenarios::suspended)
                        .slow(),
                ConformanceScenario.of(
                                PREFIX + "schedule multiple jobs concurrently",
                                CronJobScenarios::concurrent)
                        .slow(),
                ConformanceScenario.of(
                                PREFIX + "not schedule new jobs when Forbid",
                                CronJobScenarios::forbids)
                        .slow(),
                ConformanceScenario.of(
                                PREFIX + "replace jobs when ReplaceConcurrent",
                                CronJobScenarios::replaces)
                        .slow());
    }

    private static String createCronJob(ClusterFixture cluster, String more) {
        String path = cluster.of("batch/v1", "cronjobs");
        cluster.create(
                path,
                """
                {metadata: {name: cron}, spec: {schedule: '*/1 * * * *', %s jobTemplate: {spec: {
                  template: {spec: {restartPolicy: OnFailure, terminationGracePeriodSeconds: 0,
                    containers: [{name: main, image: 'nginx:1.27', command: [sleep, '1000']}]}}}}}}
                """
                        .formatted(more));
        return path + "/cron";
    }

    private static List<String> jobs(ClusterFixture cluster) {
        JsonNode jobs = cluster.get(cluster.of("batch/v1", "jobs")).ok().path("items");
        return JsonTrees.items(jobs).stream()
                .filter(job -> !job.path("metadata").has("deletionTimestamp"))
                .map(PodFixtures::name)
                .toList();
    }

    private static void awaitActive(ClusterFixture cluster, String cron, int count)
            throws InterruptedException {
        cluster.await(
                cron, count + " active Jobs", found -> found.at("/status/active").size() >= count);
    }

    private static void suspended(ClusterFixture cluster) throws InterruptedException {
        createCronJob(cluster, "suspend: true,");
        Thread.sleep(70_000);
        Expect.same(List.of(), jobs(cluster), "the Jobs");
    }

    private static void concurrent(ClusterFixture cluster) throws InterruptedException {
        awaitActive(cluster, createCronJob(cluster, "concurrencyPolicy: Allow,"), 2);
        Expect.that(jobs(cluster).size() >= 2, "two Jobs", jobs(cluster));
    }

    private static void forbids(ClusterFixture cluster) throws InterruptedException {
        String cron = createCronJob(cluster, "concurrencyPolicy: Forbid,");
        awaitActive(cluster, cron, 1);
        var first = jobs(cluster);
        Thread.sleep(65_000);
        Expect.same(first, jobs(cluster), "the Jobs");
    }

    private static void replaces(ClusterFixture cluster) throws InterruptedException {
        String cron = createCronJob(cluster, "concurrencyPolicy: Replace,");
        awaitActive(cluster, cron, 1);
        var first = jobs(cluster);
        Thread.sleep(65_000);
        Expect.same(1, jobs(cluster).size(), "the number of Jobs");
        Expect.that(!jobs(cluster).equals(first), "another Job than " + first, jobs(cluster));
    }
}
