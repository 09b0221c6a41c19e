package dev.kaptan.build.tests;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;

/** The test classes of a checkout, from their sources, so that it needs no build. */
final class TestCatalog {

    private static final Set<String> TESTS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");
    private static final Pattern PROSE = Pattern.compile("\\.md\"|\"(\\.\\./)*docs[/\"]");

    private record Source(String module, String pack, String text, ClassTree type) {}

    private final Path root;
    private final Map<String, List<Source>> sources = new TreeMap<>();
    private final List<TestClass> classes = new ArrayList<>();
    private final Set<String> problems = new TreeSet<>();

    TestCatalog(Path root) throws IOException {
        this.root = root;
        for (var module : modules(root)) {
            parse(module, "src/test/java");
        }
        parse("testing/support", "src/main/java"); // for its annotations
        for (var source : sources.values().stream().flatMap(List::stream).toList()) {
            if (isConcrete(source.type())) {
                add(source);
            }
        }
    }

    static List<String> modules(Path root) throws IOException {
        return Pattern.compile("<module>(.*?)</module>")
                .matcher(Files.readString(root.resolve("pom.xml")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    List<TestClass> classes() {
        return classes;
    }

    /** Returns a line for each reason why a test is in no tier. */
    Set<String> problems() {
        return problems;
    }

    private void parse(String module, String sourceRoot) throws IOException {
        var directory = root.resolve(module).resolve(sourceRoot);
        if (!Files.isDirectory(directory)) {
            return;
        }
        var javac = ToolProvider.getSystemJavaCompiler();
        try (var files = javac.getStandardFileManager(null, null, UTF_8);
                var paths = Files.walk(directory)) {
            var units =
                    files.getJavaFileObjectsFromPaths(
                            paths.filter(path -> path.toString().endsWith(".java"))
                                    .sorted()
                                    .toList());
            if (!units.iterator().hasNext()) {
                return;
            }
            for (var unit :
                    ((JavacTask)
                                    javac.getTask(
                                            null, files, null, List.of("-proc:none"), null, units))
                            .parse()) {
                var text = unit.getSourceFile().getCharContent(true).toString();
                for (var declaration : unit.getTypeDecls()) {
                    if (declaration instanceof ClassTree type) {
                        sources.computeIfAbsent(
                                        type.getSimpleName().toString(), _ -> new ArrayList<>())
                                .add(
                                        new Source(
                                                module,
                                                String.valueOf(unit.getPackageName()),
                                                text,
                                                type));
                    }
                }
            }
        }
    }

    private void add(Source source) throws IOException {
        var name = source.pack() + "." + source.type().getSimpleName();
        var tests = tests(source, source.type());
        if (tests.isEmpty()) {
            return;
        }
        boolean failsafe = TestClass.isRunByFailsafe(name);
        if (!failsafe && !name.endsWith("Test")) {
            problems.add(name + ": its name must end in Test or IT");
        }
        if (failsafe
                && !Files.readString(root.resolve(source.module()).resolve("pom.xml"))
                        .contains("maven-failsafe-plugin")) {
            problems.add(name + ": its module must use maven-failsafe-plugin");
        }
        tests.stream()
                .flatMap(Set::stream)
                .filter(tag -> Tier.named(tag).isEmpty())
                .forEach(tag -> problems.add(name + ": the tag " + tag + " is no tier"));
        var tiers =
                tests.stream()
                        .flatMap(tags -> Tier.of(tags, failsafe).stream())
                        .collect(Collectors.toSet());
        classes.add(
                new TestClass(source.module(), name, tiers, PROSE.matcher(source.text()).find()));
    }

    /** Returns the tags of each test that a class declares, inherits or nests. */
    private List<Set<String>> tests(Source source, ClassTree type) {
        var tests = new ArrayList<Set<String>>();
        var shared = new HashSet<String>();
        for (var each :
                withSupertypes(new Source(source.module(), source.pack(), source.text(), type))) {
            shared.addAll(tags(each, each.type().getModifiers()));
            for (var member : each.type().getMembers()) {
                if (member instanceof MethodTree method
                        && has(each, method.getModifiers(), TESTS)) {
                    tests.add(tags(each, method.getModifiers()));
                } else if (member instanceof ClassTree nested) {
                    tests.addAll(nestedTests(each, nested));
                }
            }
        }
        tests.forEach(tags -> tags.addAll(shared));
        return tests;
    }

    /** A class that is not {@code @Nested} runs only if another test launches it. */
    private List<Set<String>> nestedTests(Source source, ClassTree nested) {
        if (has(source, nested.getModifiers(), Set.of("Nested"))) {
            return tests(source, nested);
        }
        if (isConcrete(nested)
                && nested.getMembers().stream()
                        .anyMatch(member ->
                                member instanceof MethodTree method
                                        && has(source, method.getModifiers(), TESTS))
                && Pattern.compile("\\b" + nested.getSimpleName() + "\\b")
                                .matcher(source.text())
                                .results()
                                .count()
                        == 1) {
            problems.add(
                    "%s.%s.%s: it must be @Nested"
                            .formatted(
                                    source.pack(),
                                    source.type().getSimpleName(),
                                    nested.getSimpleName()));
        }
        return List.of();
    }

    private List<Source> withSupertypes(Source source) {
        var all = new ArrayList<>(List.of(source));
        Stream.concat(
                        Stream.ofNullable(source.type().getExtendsClause()),
                        source.type().getImplementsClause().stream())
                .flatMap(name -> resolve(source, name))
                .forEach(supertype -> all.addAll(withSupertypes(supertype)));
        return all;
    }

    /** Returns the top-level type of the test sources that a name refers to, if any. */
    private Stream<Source> resolve(Source from, Tree reference) {
        var name = simpleName(reference);
        return sources.getOrDefault(name, List.of()).stream()
                .filter(each -> !each.type().equals(from.type()))
                .filter(each ->
                        each.pack().equals(from.pack())
                                || from.text().contains(each.pack() + "." + name))
                .limit(1);
    }

    /** Returns the annotations, and those of the tests' own composed annotations. */
    private Stream<AnnotationTree> annotations(Source source, ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream()
                .flatMap(annotation ->
                        Stream.concat(
                                Stream.of(annotation),
                                resolve(source, annotation.getAnnotationType())
                                        .flatMap(each ->
                                                annotations(each, each.type().getModifiers()))));
    }

    private boolean has(Source source, ModifiersTree modifiers, Set<String> names) {
        return annotations(source, modifiers)
                .anyMatch(each -> names.contains(simpleName(each.getAnnotationType())));
    }

    private Set<String> tags(Source source, ModifiersTree modifiers) {
        return annotations(source, modifiers)
                .filter(each -> simpleName(each.getAnnotationType()).equals("Tag"))
                .map(each ->
                        each.getArguments().getFirst().toString().replaceAll("^[^\"]*\"|\"$", ""))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String simpleName(Tree type) {
        return type.toString().replaceFirst("<.*", "").replaceFirst(".*\\.", "");
    }

    private static boolean isConcrete(ClassTree type) {
        return type.getKind() == Tree.Kind.CLASS
                && !type.getModifiers().getFlags().contains(Modifier.ABSTRACT);
    }
}
