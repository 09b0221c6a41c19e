package dev.kaptan.build.tests;

import org.w3c.dom.Element;
import org.xml.sax.SAXException;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/**
 * What the reports of Surefire and Failsafe say about one run.
 *
 * @param results one for each test
 */
public record TestReport(List<Result> results) {

    private static final int MAX_LINES = 30;
    private static final int MAX_LINE_LENGTH = 240;

    enum Status {
        PASSED,
        FAILED,
        /**
         * Nothing excuses it in CI or in a shard. A test for another kind of host starts that host,
         * as {@code VmIT} does.
         */
        SKIPPED
    }

    /**
     * @param type the qualified name of the test's top-level class
     */
    record Result(String type, String test, Status status, String reason) {
        @Override
        public String toString() {
            return type + "." + test + ": " + reason;
        }
    }

    /**
     * Prints the failed tests and the number of all tests, and exits with 1 if any has failed.
     *
     * @param args {@code CHECKOUT SINCE [--none-skipped]}. SINCE is the start of the run (RFC
     *     3339). With the option, a skipped test counts like a failed one
     */
    public static void main(String[] args) throws IOException {
        var report = read(Path.of(args[0]), Instant.parse(args[1]));
        var problems = new ArrayList<>(report.with(Status.FAILED));
        if (List.of(args).contains("--none-skipped")) {
            problems.addAll(report.with(Status.SKIPPED));
        }
        problems.forEach(System.out::println);
        System.out.println("Tests: " + report.summary());
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    static TestReport read(Path root, Instant since) throws IOException {
        var results = new ArrayList<Result>();
        for (var module : TestCatalog.modules(root)) {
            for (var plugin : List.of("surefire", "failsafe")) {
                var files =
                        root.resolve(module)
                                .resolve("target/" + plugin + "-reports")
                                .toFile()
                                .listFiles((_, name) -> name.matches("TEST-.*\\.xml"));
                for (var file : Objects.requireNonNullElse(files, new File[0])) {
                    if (file.lastModified() >= since.toEpochMilli()) {
                        results.addAll(parse(file));
                    }
                }
            }
        }
        return new TestReport(results);
    }

    private static List<Result> parse(File file) throws IOException {
        var type = file.getName().replaceAll("^TEST-|(\\$.*)?\\.xml$", "");
        try {
            var tests = children(root(file), "testcase").map(test -> result(type, test)).toList();
            // That is all that an assumption in @BeforeAll leaves.
            return tests.isEmpty()
                    ? List.of(
                            new Result(type, "*", Status.SKIPPED, "none of its tests was started"))
                    : tests;
        } catch (SAXException | ParserConfigurationException e) {
            return List.of(
                    new Result(
                            type,
                            "*",
                            Status.FAILED,
                            "its report is incomplete: " + e.getMessage()));
        }
    }

    static Element root(File file) throws IOException, SAXException, ParserConfigurationException {
        var factory = DocumentBuilderFactory.newInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        // The escaped characters of the logs in a report count as entities.
        factory.setAttribute("jdk.xml.maxGeneralEntitySizeLimit", "0");
        factory.setAttribute("jdk.xml.totalEntitySizeLimit", "0");
        return factory.newDocumentBuilder().parse(file).getDocumentElement();
    }

    private static Result result(String type, Element test) {
        var name = test.getAttribute("name");
        var outcome =
                Stream.of("failure", "error", "skipped")
                        .flatMap(tag -> children(test, tag))
                        .findFirst();
        if (outcome.isEmpty()) {
            return new Result(type, name, Status.PASSED, "");
        }
        var trace = outcome.get().getTextContent().strip();
        var reason = trace.isEmpty() ? outcome.get().getAttribute("message") : shorten(trace);
        var status = outcome.get().getTagName().equals("skipped") ? Status.SKIPPED : Status.FAILED;
        return new Result(type, name, status, reason);
    }

    static Stream<Element> children(Element parent, String tag) {
        var nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }

    /** Keeps the messages, and the frames in Kaptan's code. */
    private static String shorten(String trace) {
        return trace.lines()
                .filter(line ->
                        !line.isBlank()
                                && (!line.strip().startsWith("at ")
                                        || line.contains("dev.kaptan.")))
                .limit(MAX_LINES)
                .map(line -> line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)))
                .collect(Collectors.joining("\n"));
    }

    List<Result> with(Status status) {
        return results.stream().filter(result -> result.status() == status).toList();
    }

    String summary() {
        return "%d passed, %d failed, %d skipped"
                .formatted(
                        with(Status.PASSED).size(),
                        with(Status.FAILED).size(),
                        with(Status.SKIPPED).size());
    }
}
