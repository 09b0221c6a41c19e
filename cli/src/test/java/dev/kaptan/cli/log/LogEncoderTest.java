package dev.kaptan.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.status.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tests the encoder with the Logback configurations that clusters use. */
class LogEncoderTest {

    @TempDir Path directory;

    private List<String> log(String format, LoggerContext context) throws Exception {
        var file = directory.resolve(format + ".log");
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.putProperty("KAPTAN_LOGGING_FORMAT", format);
        context.putProperty("kaptan.log", file.toString());
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(getClass().getResource("/logback-file.xml"));
        var logger = context.getLogger("dev.kaptan.Example");
        logger.info("a \"name\" of {}\nand more", "two");
        logger.warn("failed", new IOException("no room"));
        context.stop();
        return Files.readAllLines(file);
    }

    @Test
    void writesOneJsonObjectPerLineForAnyMessage() throws Exception {
        var lines = log("json", new LoggerContext());
        assertThat(lines).hasSize(2);
        JsonNode first = JsonMapper.shared().readTree(lines.getFirst());
        assertThat(first.path("message").asString()).isEqualTo("a \"name\" of two\nand more");
        assertThat(first.path("log.level").asString()).isEqualTo("INFO");
        assertThat(first.path("log.logger").asString()).isEqualTo("dev.kaptan.Example");
        assertThat(first.path("@timestamp").asString()).endsWith("Z");
        assertThat(first.has("error.type")).isFalse();
        JsonNode second = JsonMapper.shared().readTree(lines.getLast());
        assertThat(second.path("error.type").asString()).isEqualTo("java.io.IOException");
        assertThat(second.path("error.message").asString()).isEqualTo("no room");
        assertThat(second.path("error.stack_trace").asString()).contains("LogEncoderTest");
    }

    @Test
    void writesHumanReadableText() throws Exception {
        assertThat(log("text", new LoggerContext()).getFirst())
                .endsWith("INFO  dev.kaptan.Example - a \"name\" of two");
    }

    /** Spring Boot aborts startup on this error; the launcher reports it earlier. */
    @Test
    void anUnknownFormatIsAnErrorAndLoggingContinues() throws Exception {
        var context = new LoggerContext();
        assertThat(log("xml", context)).isNotEmpty();
        assertThat(context.getStatusManager().getCopyOfStatusList())
                .filteredOn(status -> status.getLevel() == Status.ERROR)
                .extracting(Status::getMessage)
                .containsExactly("KAPTAN_LOGGING_FORMAT must be text or json, not 'xml'");
    }

    /** A service's console output in a container follows the same setting. */
    @Test
    void consoleOutputUsesTheSameFormatSetting() throws IOException {
        for (var name : List.of("/logback.xml", "/logback-file.xml")) {
            try (var configuration = getClass().getResourceAsStream(name)) {
                assertThat(new String(configuration.readAllBytes(), UTF_8))
                        .as(name)
                        .contains("<format>${KAPTAN_LOGGING_FORMAT:-text}</format>");
            }
        }
    }
}
