package dev.kaptan.cli.command.troubleshoot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.server.exchange.BoundedRequestBody;
import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.datadir.ApiClientFactory;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * Explains which RBAC rule allows a user's request, or which permission is missing, and how
 * admission handles a write.
 */
@Command(
        name = "why",
        description = {
            "Explain why a user's request is allowed or denied.",
            "Names the RBAC rule that allows it, or the commands that would grant it. For a write,"
                    + " also shows what admission does."
        },
        footer = {
            "  kaptan why ann delete deployment/web -n shop",
            "  kaptan why ann create -f pod.yaml"
        })
@ClusterAccess(ClusterAccess.Need.OWN_FILES)
public final class WhyCommand implements Callable<Integer> {

    /** The request body if no manifest is given. */
    private static final String EMPTY_BODY = "{}";

    private static final Pattern DOCUMENT_SEPARATOR = Pattern.compile("(?m)^---(?=\\s|$)");

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Parameters(index = "0", paramLabel = "USER", description = "Name of the user")
    private String user = "";

    @Parameters(index = "1", paramLabel = "VERB", description = "Such as get, create or delete")
    private String verb = "";

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "RESOURCE[/NAME]",
            description = "Resource, object or non-resource URL path")
    private String object = "";

    @Option(
            names = {"-f", "--filename"},
            paramLabel = "FILE",
            description = "Manifest to check; use - to read from standard input")
    private @Nullable Path manifest;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Namespace of the request")
    private String namespace = "";

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "Group of the user; can be repeated")
    private List<String> groups = List.of();

    @Option(names = "--subresource", paramLabel = "NAME", description = "Subresource, such as exec")
    private String subresource = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: json")
    private String output = "";

    @Override
    public Integer call() throws IOException {
        if (object.isEmpty() == (manifest == null)) {
            throw new UserException("specify one of RESOURCE, RESOURCE/NAME, /PATH or -f FILE");
        }
        var cluster = selector.cluster();
        cluster.requireRunning();
        try (var client = ApiClientFactory.client(cluster.require(cluster.layout().kubeconfig()))) {
            for (String body : manifest == null ? List.of(EMPTY_BODY) : documents(manifest)) {
                System.out.println(
                        client.raw("/kaptan/why?" + query(), "POST", body).stripTrailing());
            }
            return 0;
        }
    }

    /** Returns the non-empty documents of a YAML file. */
    private static List<String> documents(Path file) throws IOException {
        String text = FileLimit.MANIFEST.readString(file);
        List<String> documents =
                DOCUMENT_SEPARATOR
                        .splitAsStream(text)
                        .filter(each -> !each.lines().allMatch(WhyCommand::isEmpty))
                        .toList();
        if (documents.isEmpty()) {
            throw new UserException("no objects found in " + file);
        }
        if (documents.stream()
                .anyMatch(each -> each.getBytes(UTF_8).length > BoundedRequestBody.LIMIT_BYTES)) {
            throw new UserException(
                    file + " has an object that is larger than the API's limit of 3 MiB");
        }
        return documents;
    }

    private static boolean isEmpty(String line) {
        return line.isBlank() || line.strip().startsWith("#");
    }

    private String query() {
        var query = new StringBuilder();
        add(query, "user", user);
        add(query, "verb", verb);
        int slash = object.indexOf('/');
        if (slash == 0) {
            add(query, "path", object);
        } else {
            add(query, "resource", slash < 0 ? object : object.substring(0, slash));
            add(query, "name", slash < 0 ? "" : object.substring(slash + 1));
        }
        add(query, "namespace", namespace);
        add(query, "subresource", subresource);
        add(query, "output", output);
        groups.forEach(group -> add(query, "group", group));
        return query.toString();
    }

    private static void add(StringBuilder query, String name, String value) {
        if (!value.isEmpty()) {
            query.append(query.isEmpty() ? "" : "&");
            query.append(name).append('=').append(URLEncoder.encode(value, UTF_8));
        }
    }
}
