package dev.kaptan.nativeimage.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.nativeimage.build.DeclaredReflection;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.eclipse.jetty.websocket.common.internal.PartialByteBufferMessageSink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.util.List;

@Tag("integration")
class DeclaredReflectionTest {

    private final TraceLines registry = new TraceLines();
    private final DeclaredReflection declared = new DeclaredReflection(registry);

    enum Color {
        RED
    }

    record Settings(List<Color> colors) {
        void other() {}
    }

    static final class Flags {
        @Option(names = "--size")
        int size;
    }

    static final class Reader {
        Pod read(KubernetesClient client) {
            return client.pods().withName("web").get();
        }
    }

    @Test
    void aRecordHasItsAccessorsAndTheTypesOfItsComponents() {
        declared.reached(Settings.class);

        assertThat(registry.lines)
                .contains(
                        "method\t" + Settings.class.getName() + "\t<init>\tjava.util.List",
                        "method\t" + Settings.class.getName() + "\tcolors\t",
                        "field\t" + Color.class.getName() + "\tRED")
                .noneMatch(line -> line.contains("other"));
    }

    @Test
    void anExceptionThatRatisSendsIsSerializableWithItsStackTrace() {
        declared.reached(IOException.class);

        assertThat(registry.lines)
                .contains(
                        "serializable\tjava.io.IOException",
                        "serializable\tjava.lang.StackTraceElement[]");
    }

    @Test
    void jettyCanCreateTheSinkOfAnyWebSocketListener() {
        var sink = PartialByteBufferMessageSink.class;

        declared.reached(sink);

        assertThat(registry.lines)
                .anyMatch(line -> line.startsWith("method\t" + sink.getName() + "\t<init>\t"));
    }

    @Test
    void aCommandHasItsOptions() {
        declared.reached(Flags.class);

        assertThat(registry.lines).contains("field\t" + Flags.class.getName() + "\tsize");
    }

    @Test
    void aModelClassCountsOnlyIfKaptanNamesIt() {
        declared.reached(Pod.class);
        assertThat(registry.lines).isEmpty();

        declared.reached(Reader.class);

        assertThat(registry.lines)
                .contains(
                        "type\tio.fabric8.kubernetes.api.model.PodList",
                        "method\tio.fabric8.kubernetes.api.model.Container\tgetImage\t",
                        "proxy\tio.fabric8.kubernetes.client.dsl.MixedOperation")
                .noneMatch(line ->
                        line.contains("Builder")
                                || line.contains("\tedit\t")
                                || line.contains("model.Node\t"));
    }
}
