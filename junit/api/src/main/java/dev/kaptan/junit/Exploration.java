package dev.kaptan.junit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds bugs in an operator, with the checks of {@code kaptan explore}. Each run has a new cluster.
 * {@link #checks} creates, edits and deletes samples, and checks the properties of a correct
 * operator. {@link #tests} runs a test of yours instead, once for each fault at each write of the
 * operator, and checks that the cluster always ends in the same state.
 *
 * <pre>
 * &#64;TestFactory
 * Stream&lt;DynamicTest&gt; survivesFaults() {
 *     return Exploration.of(connection -&gt; new GreetingOperator(connection.client(KubernetesClient.class)))
 *             .manifests("greetings.yaml")
 *             .tests(cluster -&gt; {
 *                 var ada = cluster.client(KubernetesClient.class).resource(greeting("ada"));
 *                 ada.create();
 *                 ada.waitUntilCondition(each -&gt; each.getStatus() != null, 30, TimeUnit.SECONDS);
 *             });
 * }
 * </pre>
 *
 * <p>Runs without faults record the writes, the expected state, and the values that vary. A fault
 * is blamed for a failure only if further runs without it pass. The faults at each write are a
 * restart before it, a restart after it, a lost response, a conflict, a stale cache, and missed
 * events. The comparison ignores generated names, UIDs, timestamps, allocated addresses, Events,
 * Leases, and whatever the cluster's own controllers write. Instances are immutable.
 *
 * @see <a href="https://www.usenix.org/conference/osdi22/presentation/sun">Sieve (OSDI 2022)</a>
 */
public final class Exploration {

    /** Starts a new instance of the operator, without any memory of an earlier one. */
    @FunctionalInterface
    public interface OperatorStarter {

        /**
         * Starts the operator. A fabric8 client that it builds by itself in this call reaches the
         * run's cluster too.
         *
         * @param connection the operator's connection, in the namespace {@code default}
         * @return the action that stops the operator
         * @throws Exception if the operator cannot start
         */
        AutoCloseable start(ClusterConnection connection) throws Exception;
    }

    /** A step of a run. It may throw, and assert like any test. */
    @FunctionalInterface
    public interface Step {

        /**
         * Executes the step.
         *
         * @param cluster the run's cluster
         * @throws Throwable to fail the run
         */
        void run(Kaptan cluster) throws Throwable;
    }

    private static final int DEFAULT_BUDGET = 200;
    private static final int DEFAULT_EDITS = 6;

    final OperatorStarter operator;
    KaptanOptions options = KaptanOptions.DEFAULT;
    List<Step> setup = List.of();
    Map<String, List<String>> ignoredFields = Map.of();
    Duration quietPeriod = Duration.ofMillis(100);
    Duration timeout = Duration.ofSeconds(10);
    Duration requeueDelay = Duration.ofMinutes(1);
    List<String> manifests = List.of();
    List<String> samples = List.of();
    List<List<String>> sequence = List.of();
    List<String> rbac = List.of();
    List<String> only = List.of();
    List<String> skipped = List.of();
    int edits = DEFAULT_EDITS;
    @Nullable Duration time;
    @Nullable Path baseline;
    int budget = DEFAULT_BUDGET;
    @Nullable String replay = System.getProperty("kaptan.replay");

    private Exploration(OperatorStarter operator) {
        this.operator = operator;
    }

    /**
     * Begins an exploration.
     *
     * @param operator starts the operator, once for each run and again after each restart
     * @return an exploration with the default settings
     */
    public static Exploration of(OperatorStarter operator) {
        return new Exploration(operator);
    }

    private Exploration with(Consumer<Exploration> change) {
        var copy = new Exploration(operator);
        copy.options = options;
        copy.setup = setup;
        copy.ignoredFields = ignoredFields;
        copy.quietPeriod = quietPeriod;
        copy.timeout = timeout;
        copy.budget = budget;
        copy.requeueDelay = requeueDelay;
        copy.manifests = manifests;
        copy.samples = samples;
        copy.sequence = sequence;
        copy.rbac = rbac;
        copy.only = only;
        copy.skipped = skipped;
        copy.edits = edits;
        copy.time = time;
        copy.baseline = baseline;
        copy.replay = replay;
        change.accept(copy);
        return copy;
    }

    /**
     * Sets the options of each run's cluster.
     *
     * @param options the nodes and components
     * @return the changed exploration
     */
    public Exploration options(KaptanOptions options) {
        return with(copy -> copy.options = options);
    }

    /**
     * Applies manifests before the operator starts.
     *
     * @param locations as for {@link Manifests#value}
     * @return the changed exploration
     */
    public Exploration manifests(String... locations) {
        var all = List.of(locations);
        return beforeEachRun(cluster -> all.forEach(location -> cluster.apply(location, "default")))
                .with(copy -> copy.manifests = concat(manifests, all));
    }

    private static <T> List<T> concat(List<T> first, List<T> more) {
        return Stream.concat(first.stream(), more.stream()).toList();
    }

    /**
     * Adds the objects that the scenarios create, edit and delete, as {@code --apply} does. Their
     * CRDs must be among the {@link #manifests}.
     *
     * @param locations as for {@link Manifests#value}
     * @return the changed exploration
     */
    public Exploration samples(String... locations) {
        return with(copy -> copy.samples = concat(samples, List.of(locations)));
    }

    /**
     * Adds an edit, which follows those that were added earlier, as {@code --then} does.
     *
     * @param locations later versions of the samples, or further ones
     * @return the changed exploration
     */
    public Exploration then(String... locations) {
        return with(copy -> copy.sequence = concat(sequence, List.of(List.of(locations))));
    }

    /**
     * Runs the operator with its roles, and checks that they allow all its requests.
     *
     * @param locations the roles and bindings
     * @return the changed exploration
     */
    public Exploration rbac(String... locations) {
        return with(copy -> copy.rbac = concat(rbac, List.of(locations)));
    }

    /**
     * Checks only some properties, and {@code deterministic}.
     *
     * @param properties names such as {@code heals}
     * @return the changed exploration
     */
    public Exploration only(String... properties) {
        return with(copy -> copy.only = concat(only, List.of(properties)));
    }

    /**
     * Leaves out some properties.
     *
     * @param properties names such as {@code heals}
     * @return the changed exploration
     */
    public Exploration skip(String... properties) {
        return with(copy -> copy.skipped = concat(skipped, List.of(properties)));
    }

    /**
     * Limits the number of edits that are derived from the samples and their schemas.
     *
     * @param count at least 0; the default is 6
     * @return the changed exploration
     */
    public Exploration edits(int count) {
        return with(copy -> copy.edits = count);
    }

    /**
     * Limits the time of the whole exploration. Later checks are aborted.
     *
     * @param limit real time; by default there is none
     * @return the changed exploration
     */
    public Exploration time(Duration limit) {
        return with(copy -> copy.time = limit);
    }

    /**
     * Accepts some findings, whose checks are then aborted.
     *
     * @param file has a line for each, as a failure prints it
     * @return the changed exploration
     */
    public Exploration baseline(Path file) {
        return with(copy -> copy.baseline = file);
    }

    /**
     * Sets how long a periodic sync may take to repair a wrong state. A run waits so long only if a
     * restart of the operator repairs that state, and once for each step.
     *
     * @param delay real time; the default is one minute
     * @return the changed exploration
     */
    public Exploration requeueDelay(Duration delay) {
        return with(copy -> copy.requeueDelay = delay);
    }

    /**
     * Adds a step that runs before the operator starts, for example to reset a fake of an external
     * service or to script containers.
     *
     * @param step the step, which runs after those that were added earlier
     * @return the changed exploration
     */
    public Exploration beforeEachRun(Step step) {
        return with(copy -> copy.setup = concat(setup, List.of(step)));
    }

    /**
     * Excludes a field from the comparison. Counters, and values that are new in every run, are
     * excluded without this.
     *
     * @param kind the objects' kind, such as {@code Secret}
     * @param path a dotted path as failures print it, such as {@code data.password}; everything
     *     below it is excluded too
     * @return the changed exploration
     */
    public Exploration ignoring(String kind, String path) {
        var all = new HashMap<>(ignoredFields);
        all.merge(kind, List.of(path), Exploration::concat);
        return with(copy -> copy.ignoredFields = Map.copyOf(all));
    }

    /**
     * Limits the number of checks of each property. If there are more, they are sampled evenly, and
     * one aborted test reports the rest.
     *
     * @param runs at least 1; the default is 200
     * @return the changed exploration
     * @throws IllegalArgumentException if the number is not positive
     */
    public Exploration budget(int runs) {
        if (runs < 1) {
            throw new IllegalArgumentException("the budget must be at least 1 run, not " + runs);
        }
        return with(copy -> copy.budget = runs);
    }

    /**
     * Sets how long no object may change before a run counts as finished. The runs without faults
     * wait five times as long. A stale cache catches up after the operator has been silent for this
     * long. Raise it for an operator that acts on timers.
     *
     * @param period real time; the default is 100 ms
     * @return the changed exploration
     */
    public Exploration quietPeriod(Duration period) {
        return with(copy -> copy.quietPeriod = period);
    }

    /**
     * Sets how long the operator may take for each further write after the test has returned. It
     * must cover the operator's retry delays.
     *
     * @param timeout real time; the default is 10 seconds
     * @return the changed exploration
     */
    public Exploration timeout(Duration timeout) {
        return with(copy -> copy.timeout = timeout);
    }

    /**
     * Runs only one check, as the system property {@code kaptan.replay} does.
     *
     * @param fault the ID that a failure prints
     * @return the changed exploration
     */
    public Exploration replay(String fault) {
        return with(copy -> copy.replay = fault);
    }

    /**
     * Returns the checks of all properties, for a {@code @TestFactory} method. The first creates
     * the {@link #samples} without a fault; if the operator does nothing then, there are no others.
     * A check that does not apply is aborted.
     *
     * @return one dynamic test for each check, named by its ID
     */
    public Stream<DynamicTest> checks() {
        return new ExplorationRunner(this, null).tests();
    }

    /**
     * Like {@link #checks}, with a test in place of the generated scenarios. That leaves the
     * properties {@code survives-faults}, {@code deterministic} and {@code permissions}, and {@code
     * idle} if {@link #only} names it.
     *
     * @param test creates objects and waits for their outcome, in the namespace {@code default}
     * @return one dynamic test for each check, named by its ID
     */
    public Stream<DynamicTest> tests(Step test) {
        return new ExplorationRunner(only.isEmpty() ? skip("idle") : this, test).tests();
    }
}
