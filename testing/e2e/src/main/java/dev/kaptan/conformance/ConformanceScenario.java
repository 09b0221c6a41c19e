package dev.kaptan.conformance;

/**
 * One test from the conformance list.
 *
 * @param name its exact name in the list
 */
record ConformanceScenario(String name, TestBody body, Prerequisite prerequisite) {

    /** What a test needs in addition to a cluster. */
    enum Prerequisite {
        /** Runs in seconds, even if containers are plain host processes. */
        LITTLE,

        /** Runs for minutes. */
        TIME,

        /** Needs real containers with isolated users, files and networks. */
        CONTAINERS,

        /** Like {@link #CONTAINERS}, plus a registry that the nodes can reach. */
        REGISTRY
    }

    ConformanceScenario(String name, TestBody body) {
        this(name, body, Prerequisite.LITTLE);
    }

    /**
     * Creates a scenario.
     *
     * @param nameFragment a fragment that matches exactly one test name in the list
     */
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
