package dev.kaptan.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.cli.permissions.RbacSnapshot;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.ClusterAccess;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

/** Queries the audit log. */
@Command(
        name = "audit",
        description = {
            "Query the audit log.",
            "who-changed lists the writes to an object. unused-permissions lists the permissions"
                    + " that a user has and never used."
        },
        footer = {
            "  kaptan audit who-changed deployment/web -n shop",
            "  kaptan audit unused-permissions ann"
        })
@ClusterAccess(ClusterAccess.Need.OWN_FILES)
public final class AuditCommand implements Callable<Integer> {

    @Parameters(
            index = "0",
            paramLabel = "who-changed|unused-permissions",
            description = "The query")
    private String subcommand = "";

    @Parameters(index = "1", paramLabel = "KIND/NAME|USER", description = "The object or the user")
    private String object = "";

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(
            names = "--log",
            paramLabel = "FILE",
            description = "Audit log file; defaults to the one in the data directory")
    private @Nullable Path log;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Namespace of the object",
            defaultValue = "default")
    private String namespace = "";

    @Option(names = "--status", description = "Also show status updates by controllers")
    private boolean status;

    @Override
    public Integer call() throws IOException {
        return switch (subcommand) {
            case "who-changed" -> whoChanged();
            case "unused-permissions" -> unusedPermissions();
            default ->
                    throw new UserException(
                            "unknown audit command '"
                                    + subcommand
                                    + "': use who-changed KIND/NAME or unused-permissions USER");
        };
    }

    /** Prints the user's forbidden requests, then the unused permissions. */
    private int unusedPermissions() throws IOException {
        var permissions = new PermissionUsage(object);
        read(object, permissions::add);
        if (!permissions.hasRequests()) {
            System.err.println("The audit log has no requests by " + object + ".");
            return 1;
        }
        permissions.forbidden().forEach(each -> System.out.println("refused: " + each));
        var kubeconfig = new Credentials.Kubeconfig(selector.cluster().layout().kubeconfig());
        try (var client = KubernetesClientFactory.open(kubeconfig, "audit")) {
            permissions.unused(RbacSnapshot.read(client).all()).forEach(System.out::println);
        }
        return 0;
    }

    private int whoChanged() throws IOException {
        AuditObjectRef target = AuditObjectRef.of(object, namespace);
        var changes = new AtomicInteger();
        read(
                target.name(),
                event -> {
                    AuditedWrite auditedWrite = AuditedWrite.of(event, target, status);
                    if (auditedWrite != null) {
                        System.out.printf(
                                "%s  %s  %s  (%s)%n",
                                auditedWrite.time(),
                                auditedWrite.user(),
                                auditedWrite.summary(),
                                auditedWrite.client());
                        changes.incrementAndGet();
                    }
                });
        if (changes.get() == 0) {
            System.err.println(
                    "The audit log has no changes to " + object + " in " + namespace + ".");
        }
        return changes.get() == 0 ? 1 : 0;
    }

    /**
     * Passes each audit event that mentions the name to {@code reader}, skipping incomplete lines.
     */
    private void read(String name, Consumer<ObjectNode> reader) throws IOException {
        for (Path file : files(currentLog())) {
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

    private Path currentLog() throws IOException {
        Path file = log == null ? selector.cluster().layout().auditLog() : log;
        if (!Files.exists(file)) {
            throw new UserException(
                    "there is no audit log "
                            + file
                            + ": put a policy in audit-policy.yaml in the data directory and"
                            + " restart the cluster (docs/how-to/audit.md)");
        }
        return file;
    }

    /** Returns the rotated audit log files, followed by the current one. */
    private static List<Path> files(Path current) throws IOException {
        String name = current.getFileName().toString().replaceFirst("\\.log$", "");
        try (var all = Files.list(current.toAbsolutePath().getParent())) {
            return all.filter(each -> isLogFile(name, each.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isLogFile(String name, String file) {
        return file.startsWith(name)
                && file.substring(name.length()).matches("(-\\d{4}-.*)?\\.log");
    }
}
