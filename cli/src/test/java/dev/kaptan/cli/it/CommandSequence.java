package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.cli.it.CommandStep.Action;
import dev.kaptan.cli.it.CommandStep.Fault;
import dev.kaptan.cli.it.ModelHost.Outcome;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs steps with the {@code kaptan} command, and compares the cluster with a model after each (ADR
 * 113). The model is the data that was acknowledged, and a copy of it for each snapshot and backup.
 */
final class CommandSequence {

    /**
     * @param previous the build that runs until the sequence's upgrade
     * @param previousIsRelease whether that build is an earlier one, whose faults cannot be fixed
     */
    record Settings(String engine, Path previous, boolean previousIsRelease) {}

    /**
     * @param name of a snapshot, or the path of a backup
     * @param keys as a user keeps them beside the backup of an earlier release; otherwise null
     */
    private record Saved(String name, Map<String, String> data, int nodes, ModelHost.Copy keys) {}

    private static final String SUPERVISOR = ".SupervisorMain ";

    private final ModelSite site;
    private final Settings settings;
    private final List<CommandStep> steps;

    /** The first one has the volumes. */
    private final List<ModelHost> hosts = new ArrayList<>();

    private final Map<ModelHost, Map<Path, String>> stoppedClusters = new HashMap<>();
    private final List<Saved> snapshots = new ArrayList<>();
    private final List<Saved> backups = new ArrayList<>();
    private Map<String, String> acknowledged = new TreeMap<>();

    private final ModelVolumeHistory history = new ModelVolumeHistory();

    private Path build;
    private CommandStep step;

    /** Whether the current step may stop containers. */
    private boolean stopsContainers;

    CommandSequence(ModelSite site, Settings settings, List<CommandStep> steps) {
        this.site = site;
        this.settings = settings;
        this.steps = steps;
        this.step = steps.getFirst();
        this.build = Action.UPGRADE.isIn(steps) ? settings.previous() : LaunchedCluster.DIST;
    }

    void run() throws Exception {
        for (var next : steps) {
            step =
                    runsEarlierRelease() && next.action() != Action.UPGRADE
                            ? next.withoutFault()
                            : next;
            System.out.println("  " + step);
            var containers =
                    hosts.stream()
                            .flatMap(host -> host.containers(ModelWorkload.LONG_LIVED).stream())
                            .toList();
            stopsContainers = false;
            act();
            assertInvariants();
            if (!stopsContainers) {
                assertThat(containers).as("containers").allMatch(ProcessHandle::isAlive);
            }
        }
    }

    private void act() throws Exception {
        switch (step.action()) {
            case CREATE -> create();
            case DOWN -> down();
            case CRASH -> crash();
            case RESTART -> restart();
            case NODES -> changeNodes();
            case STORE ->
                    acknowledged.putAll(
                            workload(first())
                                    .store(step.variant(), name(), nodesOf(first()).getLast()));
            case SAVE -> underLoad(this::save);
            case LOAD -> load();
            case BACKUP -> underLoad(this::backUp);
            case RESTORE -> restore();
            case CLONE -> exportAndClone();
            case ROTATE -> rotate();
            case JOIN -> join();
            case UPGRADE -> upgrade();
        }
    }

    private void underLoad(ModelLedger.Save command) throws Exception {
        if (isSimulated()) {
            command.run();
        } else {
            new ModelLedger(first()).during(command, nodesOf(first()), 2 + step.choice());
        }
    }

    private boolean isSimulated() {
        return settings.engine().equals("simulated");
    }

    private void assertInvariants() throws IOException {
        assertDataIsReadable();
        new ModelLedger(first()).assertOneMoment();
        var nodes = new ArrayList<String>();
        for (var host : hosts) {
            assertThat(host.processes(SUPERVISOR)).as("supervisors of " + host.data).hasSize(1);
            nodes.addAll(nodesOf(host));
            host.keepCopies();
        }
        workload(step.pick(controlPlane())).assertWorks(name(), nodes);
        if (runsEarlierRelease()) {
            history.forget();
        }
        history.assertNothingHasDisappeared(first());
        acknowledged.putAll(history.add(workload(first()).write(name())));
        for (var other : stoppedClusters.entrySet()) {
            assertThat(other.getKey().listing())
                    .as("another cluster's directory")
                    .isEqualTo(other.getValue());
        }
    }

    private void assertDataIsReadable() throws IOException {
        for (var host : controlPlane()) {
            if (hosts.size() > 1) { // a command has waited only for its own host
                TestCluster.eventually(
                        "the API of " + host.data,
                        ModelHost.TIMEOUT,
                        () -> host.kubectl("", "get", "--raw", "/readyz").exitCode() == 0);
            }
            assertThat(workload(host).read(first()))
                    .as("the data on " + host.data)
                    .isEqualTo(acknowledged);
        }
    }

    /**
     * Runs the step's command with its fault. Without a fault, it must succeed.
     *
     * @param mayReject whether the model knows a reason for a rejection
     */
    private Outcome attempt(ModelHost host, boolean mayReject, String... command) throws Exception {
        if (step.fault() == Fault.KILL || step.fault() == Fault.KILLALL) {
            boolean all = step.fault() == Fault.KILLALL;
            return host.killDuring(step.choice(), all, command) && !all
                    ? Outcome.SUCCEEDED
                    : Outcome.KILLED;
        }
        var copies = step.fault() == Fault.STALE ? host.staleCopies() : List.<ModelHost.Copy>of();
        if (copies.isEmpty()) {
            return host.attempt(mayReject, command);
        }
        var stale = step.pick(copies);
        var current = host.copyOf(stale.name());
        System.out.println("    with an older " + stale.name());
        host.put(stale);
        stopsContainers |= stale.name().equals("config.yaml"); // it may have fewer nodes
        var outcome = host.attempt(true, command);
        if (outcome == Outcome.SUCCEEDED && List.of("up", "restart").contains(command[0])) {
            assertDataIsReadable(); // exit code 0 means that the cluster works, with that file
        }
        if (host.copyOf(stale.name()).equals(stale)
                && (outcome == Outcome.REJECTED
                        || !stale.name().equals("config.yaml")
                        || !List.of("up", "restart").contains(command[0]))) {
            host.put(current); // the user notices the mistake
            if (stale.name().equals("config.yaml") && command[0].equals("restart")) {
                host.recover("restart"); // the rejected one has fallen back to the older file
            }
        }
        return outcome;
    }

    /** Like {@link #attempt}, for a command after whose success the host runs. */
    private Outcome attemptAndRecover(ModelHost host, boolean mayReject, String... command)
            throws Exception {
        var outcome = attempt(host, mayReject, command);
        if (outcome != Outcome.SUCCEEDED) {
            host.recover("up");
        }
        return outcome;
    }

    private void create() throws Exception {
        var host = newHost();
        hosts.add(host);
        var command =
                new ArrayList<>(
                        step.is("init")
                                ? List.of("init", "--no-autostart")
                                : List.of("up", "--nodes=" + step.variant()));
        command.add("--engine=" + settings.engine());
        if (Action.JOIN.isIn(steps)) {
            command.add("--apiserver-advertise-address=" + host.host.address());
        }
        var args = command.toArray(String[]::new);
        if (attempt(host, false, args) == Outcome.KILLED) {
            host.recover(args);
        }
        workload(host).deploy(nodesOf(host).getFirst());
    }

    private void down() throws Exception {
        var host = step.pick(hosts);
        stopsContainers = step.is("pods");
        var down = step.is("pods") ? new String[] {"down"} : new String[] {"down", "--keep-pods"};
        if (step.fault() == Fault.KILL && step.choice() % 2 == 0) {
            attempt(host, false, down);
            host.recover("up");
        } else {
            host.kaptan(down).orThrow();
            attemptAndRecover(host, false, host.isWorker() ? "join" : "up");
        }
    }

    private void crash() throws Exception {
        var host = step.pick(hosts);
        if (!step.is("cluster")) {
            host.kill(SUPERVISOR);
        }
        if (!step.is("supervisor")) {
            var cluster = host.processes(host.isWorker() ? ".Main node " : ".Main run ").getFirst();
            cluster.destroyForcibly();
            TestCluster.eventually(
                    "the crash", ModelHost.TIMEOUT, () -> !host.processes("").contains(cluster));
        }
        if (step.is("cluster")) {
            var status =
                    TestCluster.eventually(
                            "the restart",
                            ModelHost.TIMEOUT,
                            () -> host.kaptan("status"),
                            result -> result.exitCode() == 0);
            assertThat(status.output()).contains("killed by signal 9");
        } else {
            attemptAndRecover(host, false, host.isWorker() ? "join" : "up");
        }
    }

    private void restart() throws Exception {
        var host = step.pick(controlPlane());
        boolean alone = !Action.JOIN.isIn(steps);
        var option = step.restartOption(alone);
        if (attemptAndRecover(host, step.is("rejected"), "restart", option) == Outcome.SUCCEEDED) {
            assertThat(step.is("rejected")).as("an option that cannot change").isFalse();
            assertThat(host.copyOf("config.yaml").text())
                    .contains(option.substring(option.indexOf('=') + 1));
        }
    }

    private void changeNodes() throws Exception {
        var before = nodesOf(first());
        int count = step.is("more") || before.size() == 1 ? before.size() + 1 : before.size() - 1;
        boolean isNamed = !before.getFirst().equals("node-1");
        boolean losesData = count < before.size() && acknowledged.containsValue(before.getLast());
        stopsContainers = count < before.size();
        var outcome =
                attemptAndRecover(first(), isNamed || losesData, "restart", "--nodes=" + count);
        if (outcome == Outcome.SUCCEEDED) {
            assertThat(nodesOf(first())).hasSize(count);
            var names = first().kubectl("", "get", "nodes", "-o=name").orThrow();
            assertThat(names).contains("node-" + count).doesNotContain("node-" + (count + 1));
        }
    }

    private void save() throws Exception {
        var name = name();
        var outcome = snapshot(false, "save", name);
        if (outcome == Outcome.SUCCEEDED
                || first().kaptan("snapshot", "list").orThrow().contains(name + " ")) {
            snapshots.add(saved(name));
        }
    }

    private void load() throws Exception {
        if (snapshots.isEmpty()) {
            return;
        }
        var snapshot = step.pick(snapshots);
        stopsContainers = true;
        boolean lacksNodes = step.is("running") && snapshot.nodes() > first().nodes();
        var outcome = snapshot(first().sharesControlPlane() || lacksNodes, "load", snapshot.name());
        replaceData(outcome, snapshot);
    }

    private Outcome snapshot(boolean mayReject, String action, String name) throws Exception {
        if (step.is("stopped")) {
            first().kaptan("down", "--keep-pods").orThrow();
        }
        var outcome = attempt(first(), mayReject, "snapshot", action, name);
        if (outcome != Outcome.SUCCEEDED || step.is("stopped")) {
            first().recover("up");
        }
        if (outcome == Outcome.KILLED) {
            // The cluster completes the request of a killed command before it takes the next.
            first().kaptan("snapshot", "save", name(), "--without-volumes").orThrow();
        }
        return outcome;
    }

    /** An interrupted command has replaced all of the data or none of it. */
    private void replaceData(Outcome outcome, Saved saved) throws IOException {
        if (outcome == Outcome.SUCCEEDED
                || outcome == Outcome.KILLED
                        && workload(first()).read(first()).equals(saved.data())) {
            acknowledged = new TreeMap<>(saved.data());
        }
    }

    private void backUp() throws Exception {
        var file = first().data.resolveSibling(name() + ".backup");
        var outcome = attemptAndRecover(first(), false, withPassphrase("backup", file.toString()));
        if (outcome == Outcome.SUCCEEDED || Files.exists(file)) {
            backups.add(saved(file.toString()));
        }
    }

    private String[] withPassphrase(String... command) throws IOException {
        return runsEarlierRelease() ? command : site.withPassphrase(command);
    }

    private Saved saved(String name) throws IOException {
        return new Saved(
                name,
                Map.copyOf(acknowledged),
                first().nodes(),
                runsEarlierRelease() ? first().copyOf(ModelHost.KEYS) : null);
    }

    private void restore() throws Exception {
        if (backups.isEmpty()) {
            return;
        }
        var backup = step.pick(backups);
        stopsContainers = true;
        boolean inPlace = step.is("in-place") && hosts.size() == 1 && !first().sharesControlPlane();
        for (var host : hosts.reversed()) {
            host.kaptan("down").orThrow();
        }
        if (!inPlace) {
            for (var host : hosts) {
                stoppedClusters.put(host, host.listing());
            }
            var copy = step.is("other-host") ? newHost() : site.newDirectory(first().host, build);
            hosts.clear();
            hosts.add(copy);
            snapshots.clear();
            history.forget(); // the stopped directory has them
        }
        var restore = withPassphrase("restore", backup.name(), "--force");
        if (attempt(first(), false, restore) != Outcome.SUCCEEDED) {
            if (inPlace) {
                first().recover("up");
                assertThat(workload(first()).read(first())).isIn(acknowledged, backup.data());
                first().kaptan("down").orThrow();
            }
            first().kaptan(restore).orThrow();
        }
        if (backup.keys() != null) {
            first().put(backup.keys());
        }
        acknowledged = new TreeMap<>(backup.data());
        if (!inPlace && Action.JOIN.isIn(steps)) {
            first().kaptan("up", "--apiserver-advertise-address=" + first().host.address())
                    .orThrow();
        } else {
            first().kaptan("up").orThrow();
        }
    }

    /** The clone writes beside the running original, whose data must stay the same. */
    private void exportAndClone() throws Exception {
        if (runsEarlierRelease()) {
            return;
        }
        var file = site.directory.resolve(name() + ".kaptan").toString();
        var export = withPassphrase("snapshot", "export", file);
        underLoad(() -> {
            if (!step.is("export")
                    || attemptAndRecover(first(), false, export) != Outcome.SUCCEEDED) {
                first().kaptan(export).orThrow();
            }
        });
        var clone = site.newDirectory(first().host, build);
        var up = withPassphrase("up", "--from=" + file);
        if (!step.is("up")) {
            clone.kaptan(up).orThrow();
        } else if (attempt(clone, false, up) != Outcome.SUCCEEDED
                && clone.kaptan(up).exitCode() != 0) {
            clone.recover("up");
        }
        assertThat(workload(clone).read(clone)).as("the clone's data").isEqualTo(acknowledged);
        new ModelLedger(clone).assertOneMoment();
        workload(clone).assertWorks(name(), nodesOf(first()));
        workload(clone).write(name());
        clone.reset();
    }

    private void rotate() throws Exception {
        var host = step.pick(controlPlane());
        if (step.is("certificates")) {
            attemptAndRecover(host, false, "certificates", "renew");
        } else if (step.is("forget")) {
            host.kaptan("secrets", "rotate").orThrow();
            attemptAndRecover(host, false, "secrets", "forget");
        } else {
            attemptAndRecover(host, false, "secrets", "rotate");
        }
    }

    private void join() throws Exception {
        var token =
                step.is("worker")
                        ? first().kaptan("token", "create")
                        : first().kaptan("token", "create", "--control-plane");
        var words = Stream.of(token.orThrow().strip().split(" ")).skip(1);
        var command =
                Stream.concat(words, Stream.of("--engine=" + settings.engine(), "--no-autostart"))
                        .toArray(String[]::new);
        var host = newHost();
        if (attempt(host, false, command) == Outcome.KILLED) {
            // Either the command can be repeated, or the host has joined and only needs a start.
            if (host.kaptan(command).exitCode() != 0) {
                host.kaptan("down", "--keep-pods").orThrow();
                host.kaptan("join", "--engine=" + settings.engine()).orThrow();
            }
        }
        hosts.add(host);
    }

    private void upgrade() throws Exception {
        build = LaunchedCluster.DIST;
        for (var host :
                Stream.concat(controlPlane().stream(), hosts.stream().filter(ModelHost::isWorker))
                        .toList()) {
            host.install(build);
            if (attemptAndRecover(host, false, "restart") != Outcome.SUCCEEDED) {
                host.kaptan("restart").orThrow();
            }
        }
    }

    private boolean runsEarlierRelease() {
        return settings.previousIsRelease() && !build.equals(LaunchedCluster.DIST);
    }

    private ModelHost first() {
        return hosts.getFirst();
    }

    private List<ModelHost> controlPlane() {
        return hosts.stream().filter(host -> !host.isWorker()).toList();
    }

    private List<String> nodesOf(ModelHost host) throws IOException {
        if (host == first() && !steps.getFirst().is("init")) {
            return IntStream.rangeClosed(1, host.nodes()).mapToObj(i -> "node-" + i).toList();
        }
        return List.of(host == first() ? "host-1" : host.host.name());
    }

    private ModelWorkload workload(ModelHost host) {
        return new ModelWorkload(host, !isSimulated());
    }

    private String name() {
        return site.name();
    }

    private ModelHost newHost() {
        return site.newHost(build);
    }
}
