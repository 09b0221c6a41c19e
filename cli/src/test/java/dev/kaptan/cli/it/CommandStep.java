package dev.kaptan.cli.it;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * One step of a {@link CommandSequence}, written as {@code rotate:forget:stale:3}. The last two
 * parts are optional.
 *
 * @param choice selects the host, the stale file, and the moment of the kill
 */
record CommandStep(Action action, String variant, Fault fault, int choice) {

    /** What a user does, and how often. */
    enum Action {
        CREATE(0, "1", "2", "2", "3", "init"),
        DOWN(2, "pods", "keep-pods"),
        CRASH(2, "supervisor", "cluster", "both"),
        RESTART(3, "memory", "port", "release", "rejected"),
        NODES(3, "more", "fewer", "fewer"),
        /** Leaves something on the last node that its removal would lose. */
        STORE(2, "volume", "snapshot", "snapshot", "pod"),
        SAVE(3, "running", "running", "stopped"),
        LOAD(4, "running", "running", "stopped"),
        BACKUP(3, "running"),
        RESTORE(4, "in-place", "same-host", "other-host"),
        /** The variant is the command that gets the fault. */
        CLONE(2, "export", "up"),
        ROTATE(4, "keys", "forget", "certificates"),
        JOIN(2, "worker", "control-plane", "control-plane"),
        UPGRADE(1, "all");

        private final int weight;
        private final List<String> variants;

        Action(int weight, String... variants) {
            this.weight = weight;
            this.variants = List.of(variants);
        }

        private boolean canFollow(List<CommandStep> earlier) {
            return switch (this) {
                case LOAD -> SAVE.isIn(earlier);
                case RESTORE -> BACKUP.isIn(earlier);
                case UPGRADE -> !isIn(earlier);
                case JOIN -> earlier.stream().filter(step -> step.action == JOIN).count() < 2;
                default -> true;
            };
        }

        boolean isIn(List<CommandStep> steps) {
            return steps.stream().anyMatch(step -> step.action == this);
        }
    }

    /** What goes wrong during a step's command. */
    enum Fault {
        NONE,
        /** SIGKILL for the command. */
        KILL,
        /** SIGKILL for the command, the supervisor and the cluster. */
        KILLALL,
        /** A file of the data directory is replaced with an earlier version of itself. */
        STALE
    }

    CommandStep {
        if (!action.variants.contains(variant)) {
            throw new IllegalArgumentException(action + " has the variants " + action.variants);
        }
    }

    /** Returns a step that creates a cluster, and this many more. */
    static List<CommandStep> generate(long seed, int count) {
        var random = new SplittableRandom(seed);
        var steps = new ArrayList<>(List.of(draw(Action.CREATE, List.of(), random)));
        while (steps.size() <= count) {
            var actions =
                    Stream.of(Action.values())
                            .filter(action -> action.canFollow(steps))
                            .flatMap(action -> Stream.generate(() -> action).limit(action.weight))
                            .toList();
            steps.add(draw(actions.get(random.nextInt(actions.size())), steps, random));
        }
        return steps;
    }

    private static CommandStep draw(
            Action action, List<CommandStep> earlier, SplittableRandom random) {
        var faults = new ArrayList<>(List.of(Fault.NONE, Fault.NONE, Fault.KILL, Fault.KILLALL));
        if (Stream.of(Action.ROTATE, Action.RESTART, Action.NODES)
                .anyMatch(each -> each.isIn(earlier))) {
            faults.addAll(List.of(Fault.STALE, Fault.STALE)); // these have changed a file
        }
        return new CommandStep(
                action,
                action.variants.get(random.nextInt(action.variants.size())),
                action == Action.STORE ? Fault.NONE : faults.get(random.nextInt(faults.size())),
                random.nextInt(1 << random.nextInt(2, 6)));
    }

    /** Parses steps that are separated by spaces. */
    static List<CommandStep> parse(String steps) {
        return Stream.of(steps.strip().split("\\s+"))
                .map(step -> step.split(":"))
                .map(parts ->
                        new CommandStep(
                                Action.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                                parts[1],
                                parts.length > 2
                                        ? Fault.valueOf(parts[2].toUpperCase(Locale.ROOT))
                                        : Fault.NONE,
                                parts.length > 3 ? Integer.parseInt(parts[3]) : 0))
                .toList();
    }

    /**
     * @param alone whether the cluster has one host
     */
    String restartOption(boolean alone) {
        return switch (variant) {
            case "port" -> alone ? "--port=" + (7000 + choice) : "--logging-format=json";
            case "release" -> alone ? "--kubernetes-version=1.36" : "--logging-format=text";
            case "rejected" -> "--service-cidr=192.168.77.0/24";
            default -> "--memory=%dMi".formatted(700 + choice);
        };
    }

    boolean is(String other) {
        return variant.equals(other);
    }

    <T> T pick(List<T> candidates) {
        return candidates.get(choice % candidates.size());
    }

    CommandStep withoutFault() {
        return new CommandStep(action, variant, Fault.NONE, choice);
    }

    @Override
    public String toString() {
        return "%s:%s:%s:%d".formatted(action, variant, fault, choice).toLowerCase(Locale.ROOT);
    }
}
