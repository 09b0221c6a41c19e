package dev.kaptan.build.tests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The results of shards: a file with one line of tab-separated fields for each run. It only grows,
 * so the records of several hosts can be concatenated.
 */
record ShardRecord(Path file) {

    static final String DEFAULT_FILE = "target/qualification.tsv";

    enum Outcome {
        PASSED,
        /** It has passed, after a failure on the same sources. */
        FLAKY,
        FAILED,
        /** A test was skipped, so this host cannot qualify the shard. */
        INCOMPLETE;

        boolean qualifies() {
            return this == PASSED || this == FLAKY;
        }
    }

    /**
     * @param detail the number of tests, or those that have failed, were flaky or were skipped
     */
    record Entry(
            String shard, String hash, Outcome outcome, long seconds, Instant end, String detail) {

        /** Returns nothing for a line that a crash has cut. */
        static Optional<Entry> parse(String line) {
            var fields = line.split("\t", -1);
            try {
                return Optional.of(
                        new Entry(
                                fields[0],
                                fields[1],
                                Outcome.valueOf(fields[2]),
                                Long.parseLong(fields[3]),
                                Instant.parse(fields[4]),
                                fields[5]));
            } catch (IndexOutOfBoundsException | IllegalArgumentException | DateTimeException e) {
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return "%s\t%s\t%s\t%s\t%s\t%s"
                    .formatted(
                            shard,
                            hash,
                            outcome,
                            seconds,
                            end.truncatedTo(ChronoUnit.SECONDS),
                            detail.replaceAll("\\s+", " "));
        }
    }

    /** Returns the runs of a shard on any sources, the latest first. */
    List<Entry> history(Shard shard) throws IOException {
        return text().lines()
                .flatMap(line -> Entry.parse(line).stream())
                .filter(entry -> entry.shard().equals(shard.name()))
                .sorted(Comparator.comparing(Entry::end))
                .toList()
                .reversed();
    }

    /** Returns the runs of a shard on these sources, the latest first. */
    List<Entry> history(Shard shard, SourceHash sources) throws IOException {
        return history(shard).stream()
                .filter(entry -> entry.hash().equals(sources.inputsOf(shard)))
                .toList();
    }

    void add(Entry entry) throws IOException {
        var text = text();
        Files.writeString(
                file,
                (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + entry + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                StandardOpenOption.SYNC);
    }

    private String text() throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    }
}
