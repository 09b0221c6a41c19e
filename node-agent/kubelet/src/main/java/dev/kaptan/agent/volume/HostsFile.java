package dev.kaptan.agent.volume;

import dev.kaptan.agent.container.SandboxSpecFactory;

import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Pod;

import java.util.List;
import java.util.stream.Stream;

/** Generates a Pod's {@code /etc/hosts}. */
final class HostsFile {
    private static final String HEADER = "# Kubernetes-managed hosts file.\n";
    private static final String HOST_HEADER = "# Kubernetes-managed hosts file (host network).\n";

    private HostsFile() {}

    static String ofPod(Pod pod, String hostname, List<String> ips, String clusterDomain) {
        var text =
                new StringBuilder(HEADER)
                        .append("127.0.0.1\tlocalhost\n")
                        .append("::1\tlocalhost ip6-localhost ip6-loopback\n")
                        .append("fe00::0\tip6-localnet\n")
                        .append("fe00::0\tip6-mcastprefix\n")
                        .append("fe00::1\tip6-allnodes\n")
                        .append("fe00::2\tip6-allrouters\n");
        var fqdn = SandboxSpecFactory.fqdn(pod, hostname, clusterDomain);
        var names = fqdn == null ? hostname : fqdn + '\t' + hostname;
        ips.forEach(ip -> text.append(ip).append('\t').append(names).append('\n'));
        return text.append(aliases(pod)).toString();
    }

    static String ofHost(String hostFile, Pod pod) {
        return HOST_HEADER + hostFile + aliases(pod);
    }

    /** Adds the Pod's node to the host's file, unless that or a host alias has its name. */
    static String withNode(String hostFile, Pod pod, List<String> addresses) {
        var node = pod.getSpec().getNodeName();
        var words = (hostFile + aliases(pod)).replaceAll("#.*", "").split("\\s+");
        if (Stream.of(words).anyMatch(word -> word.equalsIgnoreCase(node))) {
            return hostFile;
        }
        var text = new StringBuilder(hostFile);
        addresses.forEach(ip -> text.append('\n').append(ip).append('\t').append(node));
        return addresses.isEmpty() ? hostFile : text.append('\n').toString();
    }

    private static String aliases(Pod pod) {
        var aliases = pod.getSpec().getHostAliases();
        if (aliases.isEmpty()) {
            return "";
        }
        var text = new StringBuilder("\n# Entries added by HostAliases.\n");
        for (HostAlias alias : aliases) {
            text.append(alias.getIp())
                    .append('\t')
                    .append(String.join("\t", alias.getHostnames()))
                    .append('\n');
        }
        return text.toString();
    }
}
