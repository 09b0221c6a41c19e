package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** CronJobs, whose next Job is up to a minute away. */
final class CronJobs {

    private static final String PREFIX = "[sig-apps] CronJob should ";

    private CronJobs() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(PREFIX + "not schedule jobs when suspended", CronJobs::suspended)
                        .slow(),
                Scenario.of(PREFIX + "schedule multiple jobs concurrently", CronJobs::concurrent)
                        .slow(),
                Scenario.of(PREFIX + "not schedule new jobs when Forbid", CronJobs::forbids).slow(),
                Scenario.of(PREFIX + "replace jobs when ReplaceConcurrent", CronJobs::replaces)
                        .slow());
    }

    private static String make(Cluster cluster, String more) {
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

    private static List<String> jobs(Cluster cluster) {
        JsonNode jobs = cluster.get(cluster.of("batch/v1", "jobs")).ok().path("items");
        return Json.items(jobs).stream()
                .filter(job -> !job.path("metadata").has("deletionTimestamp"))
                .map(Pods::name)
                .toList();
    }

    private static void awaitActive(Cluster cluster, String cron, int count)
            throws InterruptedException {
        cluster.await(
                cron, count + " active Jobs", found -> found.at("/status/active").size() >= count);
    }

    private static void suspended(Cluster cluster) throws InterruptedException {
        make(cluster, "suspend: true,");
        Thread.sleep(70_000);
        Expect.same(List.of(), jobs(cluster), "the Jobs");
    }

    private static void concurrent(Cluster cluster) throws InterruptedException {
        awaitActive(cluster, make(cluster, "concurrencyPolicy: Allow,"), 2);
        Expect.that(jobs(cluster).size() >= 2, "two Jobs", jobs(cluster));
    }

    private static void forbids(Cluster cluster) throws InterruptedException {
        String cron = make(cluster, "concurrencyPolicy: Forbid,");
        awaitActive(cluster, cron, 1);
        var first = jobs(cluster);
        Thread.sleep(65_000);
        Expect.same(first, jobs(cluster), "the Jobs");
    }

    private static void replaces(Cluster cluster) throws InterruptedException {
        String cron = make(cluster, "concurrencyPolicy: Replace,");
        awaitActive(cluster, cron, 1);
        var first = jobs(cluster);
        Thread.sleep(65_000);
        Expect.same(1, jobs(cluster).size(), "the number of Jobs");
        Expect.that(!jobs(cluster).equals(first), "another Job than " + first, jobs(cluster));
    }
}
