package dev.kaptan.nativeimage.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;

class TraceTest {

    private static final Path METADATA = Path.of("src/main/metadata/reachability-metadata.json");

    /** Uses each kind of reflection once. */
    public static final class Sample {
        volatile int counter;

        public void byName() {}

        public void byList() {}

        public void byHandle(String text) {}

        public void directly() {}

        public static void main(String[] args) throws Throwable {
            var sample = (Sample) Class.forName(args[0]).getConstructor().newInstance();
            Sample.class.getMethod("byName");
            for (var method : Sample.class.getDeclaredMethods()) {
                if (method.getName().equals("byList")) {
                    method.invoke(sample);
                }
            }
            MethodHandles.lookup()
                    .findVirtual(
                            Sample.class,
                            "byHandle",
                            MethodType.methodType(void.class, String.class));
            AtomicIntegerFieldUpdater.newUpdater(Sample.class, "counter");
            Proxy.newProxyInstance(null, new Class<?>[] {Runnable.class}, (_, _, _) -> null);
            Sample.class.getClassLoader().loadClass("java.util.BitSet");
            Runnable lambda = sample::directly;
            lambda.run();
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    void aPatchedJvmReportsItsReflectionEvenIfItHalts(@TempDir Path patch, @TempDir Path traces)
            throws IOException {
        JdkPatcher.main(new String[] {patch.toString()});
        ExternalCommand.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--patch-module=java.base=" + patch,
                        "-D" + Recorder.DIRECTORY + "=" + traces,
                        "-cp",
                        Path.of("target/test-classes").toAbsolutePath().toString(),
                        Sample.class.getName(),
                        Sample.class.getName())
                .run(Duration.ofMinutes(1))
                .orThrow();

        var json = MetadataWriter.json(MetadataWriter.traced(traces));

        assertThat(json.lines())
                .filteredOn(line -> line.contains("$Sample\""))
                .singleElement()
                .asString()
                .contains(
                        "<init>",
                        "byName",
                        "byList",
                        "\"byHandle\",\"parameterTypes\":[\"java.lang.String\"]",
                        "counter")
                .doesNotContain("directly");
        assertThat(json).contains("{\"proxy\":[\"java.lang.Runnable\"]}", "java.util.BitSet");
    }

    /** The builder ignores what it cannot find, so a renamed class would fail only at run time. */
    @Test
    void everyMemberInTheMetadataStillExists() {
        var missing = new ArrayList<String>();
        for (var entry : JsonMapper.shared().readTree(METADATA).path("reflection")) {
            var name = entry.path("type").stringValue("");
            if (name.matches("(dev|io|org|ch|tools|com(?!\\.sun))\\..*")
                    && entry.size() > 1
                    && !isComplete(name, entry)) {
                missing.add(name);
            }
        }

        assertThat(missing).as("changed since tools/trace-native last ran").isEmpty();
    }

    private static boolean isComplete(String type, JsonNode entry) {
        var lines = new TreeSet<String>();
        entry.path("fields")
                .forEach(field ->
                        lines.add(String.join("\t", "field", type, field.path("name").asString())));
        for (var method : entry.path("methods")) {
            var parameters =
                    method.path("parameterTypes").valueStream().map(JsonNode::asString).toList();
            lines.add(
                    String.join(
                            "\t",
                            "method",
                            type,
                            method.path("name").asString(),
                            String.join(",", parameters)));
        }
        return MetadataWriter.json(lines).contains(entry.toString());
    }
}
