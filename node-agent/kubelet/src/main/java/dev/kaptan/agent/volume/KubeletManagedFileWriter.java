package dev.kaptan.agent.volume;

import dev.kaptan.agent.container.SandboxSpecFactory;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.service.FileLimit;

import io.fabric8.kubernetes.api.model.Pod;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Writes the kubelet-managed files of a Pod, such as {@code /etc/hosts} and {@code
 * /etc/resolv.conf}.
 */
public final class KubeletManagedFileWriter {
    private final PodDirectories directories;
    private final Path hostEtc;
    private final Supplier<ClusterDnsSettings> dns;

    /**
     * @param hostEtc the node's {@code /etc}
     * @param dns supplies the current DNS settings, which change when the host's DNS server starts
     *     or stops
     */
    public KubeletManagedFileWriter(
            PodDirectories directories, Path hostEtc, Supplier<ClusterDnsSettings> dns) {
        this.dns = dns;
        this.directories = directories;
        this.hostEtc = hostEtc;
    }

    /**
     * Writes a Pod's files before a container starts. As upstream, hosts is written each time, and
     * resolv.conf and hostname once for each sandbox, so that changes by containers stay. Returns
     * warnings about DNS settings that exceed the resolver's limits.
     *
     * @param hostname the Pod's hostname without its domain
     * @param ips the Pod IPs; empty for Pods on the host network
     */
    public List<String> write(Pod pod, String sandboxId, String hostname, List<String> ips) {
        var uid = PodAccessors.uid(pod);
        try {
            Files.createDirectories(directories.of(uid));
            writeReadable(directories.hosts(uid), hosts(pod, hostname, ips));
            var cluster = dns.get();
            new ShutdownSpecs(directories)
                    .write(pod, cluster.nodeAddresses().stream().findFirst().orElse(null));
            var host = Enclosure.isClosed() ? "" : readHost("resolv.conf");
            var desired = ResolvConf.of(pod, host, cluster);
            var fitting = desired.truncated();
            // Unlike a kubelet's, the cluster DNS servers can change during a sandbox's life.
            var version = sandboxId + " " + cluster.servers();
            var marker = directories.sandboxMarker(uid);
            if (!Files.exists(marker) || !FileLimit.SETTINGS.readString(marker).equals(version)) {
                writeReadable(directories.resolvConf(uid), fitting.text());
                writeReadable(directories.hostname(uid), hostname(pod, hostname) + "\n");
                Files.writeString(marker, version);
            }
            return fitting.truncationWarnings(desired);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Every user of a container reads these files, whatever the agent's umask is. */
    private static void writeReadable(Path file, String text) throws IOException {
        Files.writeString(file, text);
        AtomicWriter.setMode(file, 0644);
    }

    private String hosts(Pod pod, String hostname, List<String> ips) throws IOException {
        return PodAccessors.usesHostNetwork(pod) || ips.isEmpty()
                ? HostsFile.ofHost(
                        HostsFile.withNode(readHost("hosts"), pod, dns.get().nodeAddresses()), pod)
                : HostsFile.ofPod(pod, hostname, ips, dns.get().domain());
    }

    private String hostname(Pod pod, String hostname) {
        return PodAccessors.usesHostNetwork(pod)
                ? pod.getSpec().getNodeName()
                : SandboxSpecFactory.kernelHostname(pod, hostname, dns.get().domain());
    }

    private String readHost(String name) throws IOException {
        var file = hostEtc.resolve(name);
        return Files.exists(file) ? FileLimit.MANIFEST.readString(file) : "";
    }

    /**
     * Creates an empty, world-writable file for the termination message of a container instance.
     */
    public Path terminationLog(Pod pod, String container, int attempt) {
        var file = directories.terminationLog(PodAccessors.uid(pod), container, attempt);
        try {
            Files.createDirectories(file.getParent());
            if (!Files.exists(file)) {
                Files.createFile(file);
                AtomicWriter.setMode(file, 0666);
            }
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
