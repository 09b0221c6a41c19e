package dev.kaptan.conformance;

/**
 * A test of the conformance list.
 *
 * @param sentence its name in the list, word for word
 */
record Scenario(String sentence, Body body, Needs needs) {

    /** What it takes beside a cluster. */
    enum Needs {
        /** Seconds; a container may be a mere process of the machine. */
        LITTLE,

        /** Minutes. */
        TIME,

        /** Containers with users, files and networks of their own. */
        CONTAINERS,

        /** As {@link #CONTAINERS}, and a registry that the nodes reach. */
        REGISTRY
    }

    Scenario(String sentence, Body body) {
        this(sentence, body, Needs.LITTLE);
    }

    /**
     * @param words that only the test's name has in the whole list
     */
    static Scenario of(String words, Body body) {
        return new Scenario(ConformanceList.sentence(words), body);
    }

    Scenario slow() {
        return new Scenario(sentence, body, Needs.TIME);
    }

    Scenario isolated() {
        return new Scenario(sentence, body, Needs.CONTAINERS);
    }

    Scenario pulling() {
        return new Scenario(sentence, body, Needs.REGISTRY);
    }

    /** What it does; it fails by throwing, with a text that says what was seen. */
    @FunctionalInterface
    interface Body {
        void run(Cluster cluster) throws Exception;
    }
}
