package dev.kaptan.standalone.run;

import dev.kaptan.agent.host.HostNetworkRulesCleaner;
import dev.kaptan.cluster.memory.RealNodes;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.platform.rootless.EnclosureNamespaces;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The node of an {@link EnclosedCommand}. It needs no closing, and ends with this process. */
public final class EnclosedNode {

    /** Only records. That a packet cannot leave does not depend on a rule. */
    private static final String RECORDER =
            """
            table ip kaptan_exit {
                set clients { type ipv4_addr; flags dynamic; size 65535; }
                chain leaving {
                    type filter hook prerouting priority dstnat + 20
                    iifname != "lo" ip daddr != { %s, %s, 224.0.0.0/3 } add @clients { ip saddr }
                }
            }
            """;

    private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}");

    private final EmbeddedNode node;
    private final PrivilegedHostAccess host;

    /** Starts the engine. From now on, this process exits when its input ends. */
    public EnclosedNode() throws IOException, InterruptedException {
        Thread.ofPlatform().daemon().name("parent-watch").start(LocalNodeRunner::haltWithParent);
        Platform.current().startLoopback();
        var directory = EnclosedCommand.node(Path.of(System.getProperty(Enclosure.PROPERTY)));
        DataDirectoryMarker.claim(directory);
        mountDownloads(EngineSelector.directory(directory));
        node = new EmbeddedNode(directory, _ -> false);
        host = HostNetworkRulesCleaner.localHost(EngineSelector.tools(directory));
        var options = node.options();
        host.runNft(
                RECORDER.formatted(
                        options.engine().podRange(),
                        String.join(", ", options.services().ranges())));
    }

    private static void mountDownloads(Path engine) throws IOException, InterruptedException {
        var downloads = EngineSelector.directory(EnclosedCommand.downloads());
        for (var name : DataDirectoryLayout.children(downloads)) {
            var source = downloads.resolve(name);
            if (Files.isDirectory(source)) {
                EnclosureNamespaces.bind(source, Files.createDirectories(engine.resolve(name)));
            }
        }
    }

    /** Returns the node, which is not busy with its Pods: the caller decides how long to wait. */
    public RealNodes nodes() {
        return node;
    }

    /** Returns the directory that has one for each provisioned volume. */
    public Path volumes() {
        var options = node.options();
        return new DataDirectoryLayout(options.dataDirectory())
                .nodeDirectories()
                .resolve(options.nodeNames().getFirst())
                .resolve("volumes");
    }

    /** Returns the addresses of the Pods that have tried in vain to reach another host. */
    public Set<String> blockedClients() throws InterruptedException {
        try {
            return Enclosure.isOpen()
                    ? Set.of()
                    : ADDRESS.matcher(host.runNft("list set ip kaptan_exit clients"))
                            .results()
                            .map(MatchResult::group)
                            .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
