package dev.kaptan.conformance;

/**
 * A test of the conformance list.
 *
 * @param sentence its name in the list, word for word
 */
record ConformanceScenario(String sentence, TestBody body, Prerequisite needs) {

    /** What it takes beside a cluster. */
    enum Prerequisite {
        /** Seconds; a container may be a mere process of the machine. */
        LITTLE,

        /** Minutes. */
        TIME,

        /** Containers with users, files and networks of their own. */
        CONTAINERS,

        /** As {@link #CONTAINERS}, and a registry that the nodes reach. */
        REGISTRY
    }

    ConformanceScenario(String sentence, TestBody body) {
        this(sentence, body, Prerequisite.LITTLE);
    }

    /**
     * @param words that only the test's name has in the whole list
     */
    static ConformanceScenario of(String words, TestBody body) {
        return new ConformanceScenario(ConformanceList.sentence(words), body);
    }

    ConformanceScenario slow() {
        return new ConformanceScenario(sentence, body, Prerequisite.TIME);
    }

    ConformanceScenario isolated() {
        return new ConformanceScenario(sentence, body, Prerequisite.CONTAINERS);
    }

    ConformanceScenario pulling() {
        return new ConformanceScenario(sentence, body, Prerequisite.REGISTRY);
    }

    /** What it does; it fails by throwing, with a text that says what was seen. */
    @FunctionalInterface
    interface TestBody {
        void run(ClusterFixture cluster) throws Exception;
    }
}
