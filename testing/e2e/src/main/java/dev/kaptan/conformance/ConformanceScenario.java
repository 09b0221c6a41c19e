package dev.kaptan.conformance;

/**
 * One test from Kubernetes' conformance list.
 *
 * @param name its exact name in that list
 */
record ConformanceScenario(String name, TestBody body, Prerequisite prerequisite) {

    /** What a test needs in addition to a cluster. */
    enum Prerequisite {
        /** The test runs in seconds and works even if containers are plain host processes. */
        LITTLE,

        /** The test runs for minutes. */
        TIME,

        /** The test needs real containers with isolated users, files and networks. */
        CONTAINERS,

        /** Like {@link #CONTAINERS}, plus a registry that the nodes can reach. */
        REGISTRY
    }

    ConformanceScenario(String name, TestBody body) {
        this(name, body, Prerequisite.LITTLE);
    }

    /** Creates the scenario for the only conformance test whose name contains the fragment. */
    static ConformanceScenario of(String nameFragment, TestBody body) {
        return new ConformanceScenario(ConformanceTestList.testName(nameFragment), body);
    }

    ConformanceScenario slow() {
        return new ConformanceScenario(name, body, Prerequisite.TIME);
    }

    ConformanceScenario isolated() {
        return new ConformanceScenario(name, body, Prerequisite.CONTAINERS);
    }

    ConformanceScenario pulling() {
        return new ConformanceScenario(name, body, Prerequisite.REGISTRY);
    }

    /** The test's code. It fails by throwing, with a message that includes the observed value. */
    @FunctionalInterface
    interface TestBody {
        void run(ClusterFixture cluster) throws Exception;
    }
}
