package dev.kaptan.gateway.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;

class AuditLogBackendTest {

    @TempDir private Path folder;
    private Instant now = Instant.parse("2026-12-23T10:15:30Z");

    /** Writes five events, each of which fills a file. */
    private void writeFive(int files) {
        Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
        var settings = new AuditSettings.LogSettings(folder.resolve("audit.log"), 1, files);
        AuditLogBackend log =
                AuditLogBackend.open(settings, clock, new AuditMetrics(new SimpleMeterRegistry()));
        for (int i = 0; i < 5; i++) {
            log.write(Json.bytes(Json.object().put("event", i)));
            now = now.plus(Duration.ofSeconds(1));
        }
    }

    private String events() throws IOException {
        var events = new StringBuilder();
        try (var all = Files.list(folder)) {
            for (Path file : all.sorted().toList()) {
                events.append(Files.readString(file));
            }
        }
        return events.toString().replaceAll("\\D", "");
    }

    @Test
    void deletesTheOldestFiles() throws IOException {
        Files.writeString(folder.resolve("audit-notes.log"), "mine");
        writeFive(2);
        assertThat(events()).isEqualTo("234");
        assertThat(folder.resolve("audit-notes.log")).hasContent("mine");
    }

    /** Otherwise a write with a short client timeout would not be audited. */
    @Test
    void logsInterruptedRequests() throws IOException {
        Thread.currentThread().interrupt();
        writeFive(0);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(events()).isEqualTo("01234");
    }

    /** Like upstream's --audit-log-maxbackup=0. */
    @Test
    void zeroKeepsAllFiles() throws IOException {
        writeFive(0);
        assertThat(events()).isEqualTo("01234");
    }
}
