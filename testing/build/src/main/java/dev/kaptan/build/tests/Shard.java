package dev.kaptan.build.tests;

import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Test classes that one Maven run covers. {@code testing/shards.txt} declares them.
 *
 * @param name {@code GROUP/NAME}
 * @param options further arguments of Maven
 */
record Shard(String name, List<TestClass> classes, List<String> options) {

    private static final String PARTS = "parts=";

    /**
     * Returns the shards that the lines of that file declare.
     *
     * @throws IllegalArgumentException if a pattern matches no class, or a test is in no shard
     */
    static List<Shard> plan(List<String> lines, List<TestClass> classes) {
        var shards = new ArrayList<Shard>();
        var remaining = new HashMap<String, List<TestClass>>();
        for (var line : lines) {
            if (!line.isBlank() && !line.startsWith("#")) {
                var words = List.of(line.strip().split("\\s+", -1));
                var group = groupOf(words.getFirst());
                var candidates = remaining.computeIfAbsent(group, _ -> new ArrayList<>(classes));
                Tier.named(group)
                        .ifPresent(
                                tier -> candidates.removeIf(each -> !each.tiers().contains(tier)));
                shards.addAll(parse(words, candidates));
            }
        }
        classes.forEach(each -> requireCovered(each, shards));
        if (shards.stream().map(Shard::name).distinct().count() < shards.size()) {
            throw new IllegalArgumentException(
                    "two lines of testing/shards.txt give a shard the same name");
        }
        return shards;
    }

    /** Takes the classes of one line out of the candidates. */
    private static List<Shard> parse(List<String> words, List<TestClass> candidates) {
        var name = words.getFirst();
        var byShard = new TreeMap<String, List<TestClass>>();
        var options = new ArrayList<String>();
        int parts = 1;
        for (var word : words.subList(1, words.size())) {
            if (word.startsWith("-")) {
                options.add(word);
            } else if (word.startsWith(PARTS)) {
                parts = Integer.parseInt(word.substring(PARTS.length()));
            } else {
                for (var each : take(word, candidates)) {
                    var shard =
                            name.endsWith("*")
                                    ? name.replace("*", each.simpleName())
                                    : name + (each.readsProse() ? "-docs" : "");
                    byShard.computeIfAbsent(shard, _ -> new ArrayList<>()).add(each);
                }
            }
        }
        var shards = new ArrayList<Shard>();
        for (var each : byShard.entrySet()) {
            shards.addAll(new Shard(each.getKey(), each.getValue(), options).split(parts));
        }
        return shards;
    }

    private static List<TestClass> take(String pattern, List<TestClass> candidates) {
        var taken =
                candidates.stream()
                        .filter(each -> matches(pattern, each.module() + "/" + each.simpleName()))
                        .toList();
        if (taken.isEmpty()) {
            throw new IllegalArgumentException(
                    "no class is left for " + pattern + " in testing/shards.txt");
        }
        candidates.removeAll(taken);
        return taken;
    }

    private List<Shard> split(int parts) {
        return parts == 1
                ? List.of(this)
                : IntStream.rangeClosed(1, parts)
                        .mapToObj(part ->
                                new Shard(
                                        name + "-" + part,
                                        classes,
                                        Stream.concat(
                                                        options.stream(),
                                                        Stream.of(
                                                                "-Dkaptan.part="
                                                                        + part
                                                                        + "/"
                                                                        + parts))
                                                .toList()))
                        .toList();
    }

    private static void requireCovered(TestClass type, List<Shard> shards) {
        for (var tier : type.tiers()) {
            if (shards.stream()
                    .noneMatch(shard ->
                            shard.classes.contains(type) && shard.tier().orElse(tier) == tier)) {
                throw new IllegalArgumentException(
                        "add the %s tests of %s to testing/shards.txt"
                                .formatted(tier.tag(), type.name()));
            }
        }
    }

    static boolean matches(String glob, String path) {
        return FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(path));
    }

    private static String groupOf(String name) {
        return name.replaceFirst("/.*", "");
    }

    /**
     * Returns the tier whose tests it runs, or nothing if it repeats those of all tiers in another
     * form.
     */
    Optional<Tier> tier() {
        return Tier.named(groupOf(name));
    }

    boolean needsExecutable() {
        return groupOf(name).equals("executable");
    }

    boolean readsProse() {
        return classes.stream().anyMatch(TestClass::readsProse);
    }
}
