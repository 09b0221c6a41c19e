package dev.kaptan.cli.audit;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.cli.permissions.RbacSnapshot;
import dev.kaptan.client.connect.ApiConnection;
import dev.kaptan.client.connect.Credentials;
import static java.nio.charset.StandardCharsets.UTF_8;


import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Answers questions from the audit log. */
@Command(
        name = "audit",
        description = "Tells from the audit log who changed an object, and what rights nobody used")
public final class AuditCommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "who-changed|unused-rights")
    private String question = "";

    @Parameters(index = "1", paramLabel = "KIND/NAME or USER")
    private String object = "";

    @Option(names = "--data-dir")
    private @Nullable Path dataDirectory;

    @Option(names = "--log", description = "By default that of the data directory")
    private @Nullable Path log;

    @Option(
            names = {"-n", "--namespace"},
            defaultValue = "default")
    private String namespace = "";

    @Option(names = "--status", description = "Also show what controllers report")
    private boolean status;

    @Override
    public Integer call() throws IOException {
        return switch (question) {
            case "who-changed" -> changes();
            case "unused-rights" -> unusedRights();
            default ->
                    throw new IllegalArgumentException(
                            "audit knows no '"
                                    + question
                                    + "': ask who-changed KIND/NAME or unused-rights USER");
        };
    }

    /** Refused requests come first: a role may lack what they needed. */
    private int unusedRights() throws IOException {
        var rights = new PermissionUsage(object);
        read(object, rights::add);
        if (!rights.isKnown() || dataDirectory == null) {
            System.err.println("The log has no request of " + object + ".");
            return 1;
        }
        rights.refused().forEach(each -> System.out.println("refused: " + each));
        var kubeconfig = new Credentials.Kubeconfig(dataDirectory.resolve("kubeconfig"));
        try (var client = ApiConnection.open(kubeconfig, "audit")) {
            rights.unused(RbacSnapshot.read(client).all()).forEach(System.out::println);
        }
        return 0;
    }

    private int changes() throws IOException {
        AuditTarget target = AuditTarget.of(object, namespace);
        var changes = new AtomicInteger();
        read(
                target.name(),
                event -> {
                    AuditedWrite change = AuditedWrite.of(event, target, status);
                    if (change != null) {
                        System.out.printf(
                                "%s  %s  %s  (%s)%n",
                                change.time(), change.user(), change.what(), change.client());
                        changes.incrementAndGet();
                    }
                });
        if (changes.get() == 0) {
            System.err.println("The log has no change of " + object + " in " + namespace + ".");
        }
        return changes.get() == 0 ? 1 : 0;
    }

    /** Hands over the events that name something. The last line may be half written. */
    private void read(String name, Consumer<ObjectNode> reader) throws IOException {
        for (Path file : files(current())) {
            try (var lines = Files.lines(file)) {
                for (String line : (Iterable<String>) lines::iterator) {
                    ObjectNode event = line.contains("\"" + name + "\"") ? event(line) : null;
                    if (event != null) {
                        reader.accept(event);
                    }
                }
            }
        }
    }

    private static @Nullable ObjectNode event(String line) {
        try {
            return Json.parseObject(line.getBytes(UTF_8));
        } catch (MalformedBodyException e) {
            return null;
        }
    }

    private Path current() {
        Path file =
                log == null && dataDirectory != null
                        ? dataDirectory.resolve("logs/audit.log")
                        : log;
        if (file == null) {
            throw new IllegalArgumentException("which log? Give --data-dir or --log");
        }
        if (!Files.exists(file)) {
            throw new IllegalArgumentException(
                    "there is no audit log "
                            + file
                            + ": put a policy into audit-policy.yaml of the data directory and"
                            + " start again (docs/runbooks/audit.md)");
        }
        return file;
    }

    /** Full files, whose names begin as its own, then the current one. */
    private static List<Path> files(Path current) throws IOException {
        String name = current.getFileName().toString().replaceFirst("\\.log$", "");
        try (var all = Files.list(current.toAbsolutePath().getParent())) {
            return all.filter(each -> isOf(name, each.getFileName().toString())).sorted().toList();
        }
    }

    /** A hyphen sorts before a dot: the current file is the last. */
    private static boolean isOf(String name, String file) {
        return file.startsWith(name)
                && file.substring(name.length()).matches("(-\\d{4}-.*)?\\.log");
    }
}
