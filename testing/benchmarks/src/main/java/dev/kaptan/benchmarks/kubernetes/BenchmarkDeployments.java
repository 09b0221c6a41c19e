package dev.kaptan.benchmarks.kubernetes;

/** The Deployments that benchmarks use. */
public final class BenchmarkDeployments {

    private BenchmarkDeployments() {}

    /** Returns a Deployment whose Pods run only on simulated Nodes and have no grace period. */
    public static String simulated(String name, int replicas) {
        return deployment(
                name,
                replicas,
                """
                "nodeSelector":{"%s":"true"},"terminationGracePeriodSeconds":0,\
                "containers":[{"name":"c","image":"busybox:1.36","resources":\
                {"requests":{"cpu":"100m","memory":"100Mi"}}}]\
                """
                        .formatted(BenchmarkNodes.LABEL));
    }

    private static String deployment(String name, int replicas, String podSpec) {
        return """
        {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"%s"},"spec":\
        {"replicas":%d,"selector":{"matchLabels":{"app":"%s"}},"template":{"metadata":\
        {"labels":{"app":"%s"}},"spec":{%s}}}}\
        """
                .formatted(name, replicas, name, name, podSpec);
    }
}
