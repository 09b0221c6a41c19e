package dev.kaptan.cli.command.run;

import dev.kaptan.helpers.text.TextTable;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.admin.ClusterPlace;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.install.Installation;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** Lists the named clusters of this installation. */
@Command(
        name = "list",
        description = "List the default cluster and all named clusters.",
        footer = "  kaptan list")
public final class ListCommand implements Callable<Integer> {

    private static final Pattern SERVER = Pattern.compile("(?m)^ *server: (.*)");

    @Override
    public Integer call() throws IOException, InterruptedException {
        var installation = Installation.current();
        var rows = new ArrayList<>(List.of(List.of("NAME", "STATE", "API", "KUBECONFIG")));
        for (var directory : installation.dataDirectories()) {
            var cluster = new ClusterHandle(installation, directory);
            if (cluster.exists()) {
                rows.add(
                        List.of(
                                String.valueOf(cluster.name()),
                                ClusterPlace.of(cluster).describeState(),
                                server(cluster),
                                cluster.layout().kubeconfig().toString()));
            }
        }
        TextTable.of(rows).forEach(System.out::println);
        return 0;
    }

    private static String server(ClusterHandle cluster) throws IOException {
        if (cluster.isJoinedNode()) {
            return "(node of another cluster)";
        }
        var kubeconfig = cluster.layout().kubeconfig();
        var server =
                SERVER.matcher(
                        Files.isReadable(kubeconfig)
                                ? FileLimit.SETTINGS.readString(kubeconfig)
                                : "");
        return server.find() ? server.group(1) : "-";
    }
}
